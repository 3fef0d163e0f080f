#include "apps/node/backup_source.hpp"

#include "control/config/saved_config.hpp"
#include "migrate/old_journal.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/store/open_journal.hpp"

#include <future>

namespace cafnode::node {

namespace {

constexpr std::chrono::seconds patience{4}; // longer than the log takes to say that it has no answer
constexpr std::string_view barrier_key = "backup/barrier";

/// Waits for what `ask` passes to its callback. None: it did not come in time, or `ask` returned false.
template<class Value, class Ask>
std::optional<Value> wait_for(Ask ask) {
  const auto promise = std::make_shared<std::promise<Value>>();
  auto future = promise->get_future();
  if (!ask([promise](Value value) { promise->set_value(std::move(value)); }) ||
      future.wait_for(patience) != std::future_status::ready)
    return std::nullopt;
  return future.get();
}

/// Commits an entry that changes nothing, and waits until this node has applied it. Gives its revision; 0: no master
/// took it.
consensus::log_index pass_barrier(cluster::cluster_log& log) {
  const auto answer = wait_for<consensus::wish_answer>([&log](auto answered) {
    log.ask({consensus::act::write, {}, {0, std::string{barrier_key}}}, std::move(answered));
    return true;
  });
  if (!answer || answer->was != consensus::fate::done)
    return 0;
  static_cast<void>(wait_for<std::optional<consensus::changes>>([&](auto told) {
    log.watch({answer->revision - 1, std::string{barrier_key}, patience, std::move(told)});
    return true;
  }));
  return answer->revision;
}

std::optional<std::string> copy_log(cluster::cluster_log& log, backup_content& into) {
  const auto barrier = pass_barrier(log);
  auto copy = wait_for<cluster::log_copy>([&log](auto copied) { return log.copy(std::move(copied)); });
  if (!copy)
    return "this node's log does not run, or is behind with its work";
  const auto& name = copy->owner.log;
  const auto at = copy->committed.at;
  if (at.index == 0)
    return "this node has no copy of the cluster's log yet";
  auto& saved =
      into.header.log.emplace(store::backup_log{copy->owner.cluster, name.founded_ms, name.id, name.recoveries, at.term,
                                                at.index, barrier != 0 && at.index >= barrier});
  for (const auto& each : copy->committed.members.seats)
    saved.members.push_back({each.node, each.region});
  into.log_values = std::move(copy->committed.values);
  return std::nullopt;
}

std::optional<std::string> copy_orders(store::journal& journal, std::string config, backup_content& into) {
  orders::ledger_archive archive;
  migrate::journal_converter converter{archive}; // the snapshot after an upgrade may not be made yet
  if (const auto wrong = store::replay_journal(journal, converter))
    return "the order journal cannot be read: " + wrong->message;
  if (!config.empty())
    archive.notes().insert_or_assign(std::string{control::saved_config_note}, std::move(config));
  archive.write([&into](std::string_view item) { into.orders_items.emplace_back(item); });
  into.header.has_orders = true;
  return std::nullopt;
}

} // namespace

base::result<backup_content, std::string> take_backup(const backup_source& from) {
  backup_content content;
  auto wrong = from.log ? copy_log(from.log(), content) : std::nullopt;
  if (!wrong)
    wrong = copy_orders(*from.records->journal(), from.config ? from.config() : std::string{}, content);
  if (wrong)
    return base::failure{std::move(*wrong)};
  content.header.node = from.node;
  content.header.region = from.region;
  content.header.version = from.version;
  content.header.taken_ms = base::to_unix_ms(from.clock->now().wall);
  return content;
}

} // namespace cafnode::node
