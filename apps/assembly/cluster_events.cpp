#include "apps/assembly/cluster_events.hpp"

#include "actors/pool/state/pool_news.hpp"
#include "control/cluster/member_event.hpp"
#include "control/cluster/role_event.hpp"
#include "control/failovers/failover_board.hpp"
#include "control/rollout/event_kinds.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::node {

namespace {

const observe::channel member_log{"cluster"};
const observe::channel master_log{"master"};
const observe::channel pool_log{"pool"};
const observe::channel config_log{"config"};

observe::level level_of_pool_event(std::string_view name) {
  namespace kind = pool::happened;
  if (kind::needs_person(name) || risk::happened::needs_person(name) || name == kind::replacement_failed ||
      name == kind::order_alarm)
    return observe::level::error;
  const bool is_warning = name == kind::degraded || name == kind::lost || name == kind::forecast_raised;
  return is_warning ? observe::level::warn : observe::level::info;
}

} // namespace

cluster_events::cluster_events(const base::clock_source& clock, const cluster_parts& parts)
    : clock_{&clock},
      publish_{parts.publish},
      alert_{parts.alert},
      on_log_failure_{parts.on_log_failure},
      failovers_{parts.failovers} {}

void cluster_events::on_member(const cluster::member_row& row, std::optional<cluster::member_state> before) const {
  auto happened = control::to_event(row, before, clock_->now());
  const bool is_expected = !before || is_heard(row.state) || row.state == cluster::member_state::left;
  member_log.write(is_expected ? observe::level::info : observe::level::warn, "a node has changed: " + happened.cause,
                   {observe::kv("member", row.about.node), observe::kv("to", word_of(row.state))});
  if (failovers_)
    failovers_->tell([&](control::failover_book& book) {
      book.see_node(row.about.node, row.about.life.id, row.state, happened.at);
    });
  publish_(std::move(happened));
}

void cluster_events::on_role(const consensus::log_status& now, consensus::node_role before, bool is_takeover) const {
  auto happened = control::to_event(now, before, is_takeover, clock_->now());
  if (now.master.empty())
    master_log.warn("no master is known: " + happened.cause, {observe::kv("epoch", now.term)});
  else
    master_log.info("this node is " + std::string{word_of(now.role)} + ": " + happened.cause,
                    {observe::kv("epoch", now.term)});
  if (failovers_)
    failovers_->tell([&](control::failover_book& book) {
      book.see_master(now.master, is_takeover ? &*now.won : nullptr, happened.at);
    });
  publish_(std::move(happened));
}

void cluster_events::on_log_alarm(const consensus::log_alarm& alarm) const {
  auto happened = control::to_event(alarm, clock_->now());
  if (alert_ && alarm.what == consensus::log_alarm::kind::split)
    alert_(happened);
  publish_(std::move(happened));
}

void cluster_events::on_log_failure(const std::string& why) const {
  master_log.error("the cluster's log cannot be kept, so the node ends: " + why);
  on_log_failure_(why);
}

void cluster_events::on_pool(observe::event happened, bool is_alert) const {
  auto fields = happened.fields;
  fields.insert(fields.begin(), {observe::kv("subject", happened.subject), observe::kv("cause", happened.cause)});
  pool_log.write(level_of_pool_event(happened.kind), happened.kind, std::move(fields));
  if (failovers_)
    failovers_->tell([&happened](control::failover_book& book) { book.see_pool_event(happened); });
  if (!alert_ || !is_alert)
    return publish_(std::move(happened));
  publish_(happened);
  alert_(happened);
}

void cluster_events::on_rollout(observe::event happened) const {
  if (happened.kind == control::rollout::undone_kind)
    config_log.error(happened.kind, {happened.fields.front(), observe::kv("cause", happened.cause)});
  else
    config_log.info(happened.kind, {happened.fields.front(), observe::kv("cause", happened.cause)});
  publish_(std::move(happened));
}

} // namespace cafnode::node
