#include "chaos/strategies/restore_trial.hpp"

#include "actors/pool/state/restored_queue.hpp"
#include "actors/risk/rule_book.hpp"
#include "chaos/run/node_text.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/consensus/log/restored_log.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;

constexpr const char* restored_key = "restored";
constexpr const char* other_key = "unhalted";
constexpr auto searched_within = 3min; // the connections wait for lagging lists after a rollback
constexpr auto watched_for = 10s;

class restore_trial : account_driver {
public:
  restore_trial(world& where, const run_plan& plan, const account_hooks& hooks) : account_driver{where, plan, hooks} {}

  strategy_findings run() {
    const bool is_backup = plan_.seed % 2 == 0;
    ++found_.teeth[is_backup ? "backup_restored" : "all_disks_put_back"];
    for (const auto* key : {restored_key, other_key})
      change(risk::command::create_key{{.name = key, .lease_ms = 0}});
    trade(restored_key, 3 * account_lot);
    world_.desk().set_price(std::string{market_.instrument}, std::to_string(price_), "0");
    flatten();
    pass(1ms * chance_.between(200, 3'000));
    is_backup ? save_backup() : copy_disks();
    move_price(price_);
    await("never_healthy", "the first flatten does not end", 10s, [this] { return account_size().is_zero(); });
    pass(2s);
    change(risk::command::resume{risk::key_scope(restored_key)});
    trade(restored_key, 2 * account_lot);
    if (account_size().is_zero())
      blame("never_healthy", "the key has not bought again");
    if (found_.violations.empty()) {
      is_backup ? restore_backup() : put_back_disks();
      check_past();
    }
    return std::move(found_);
  }

private:
  void await(const char* rule, const char* why, base::duration most, const std::function<bool()>& holds) {
    if (!pass_until(most, holds))
      blame(rule, why);
  }

  void flatten() { change(risk::command::flatten{risk::key_scope(restored_key), base::numeric::whole(1), "by hand"}); }

  void save_backup() {
    hooks_.note("BACKUP");
    const auto saved = backup_;
    static_cast<void>(world_.computers().front()->node()->member()->log()->copy(
        [saved](cluster::log_copy log) { *saved = std::move(log); }));
    await("never_healthy", "the log gives no copy", 1s, [saved] { return saved->has_value(); });
  }

  /// As `cafctl backup restore` does. The other nodes start with empty disks.
  void restore_backup() {
    hooks_.note("RESTORE");
    auto log = backup_->value_or(cluster::log_copy{});
    auto& first = *world_.computers().front();
    const auto seat = std::ranges::find(log.committed.members.seats, first.name(), &consensus::seat::node);
    pool::append_halt(log.committed.values, ++log.committed.at.index, risk::halt_for_past("restored", 1, 1));
    const auto restored =
        consensus::restored_log({log.owner.cluster, log.owner.log, log.committed.at, std::move(log.committed.values)},
                                {chance_.next() | 1U, first.name(), seat->region, consensus::suffrage::voter}, 1min);
    for (const auto& host : world_.computers())
      host->replace_state(host.get() == &first ? &restored : nullptr);
    pass(1ms * chance_.between(8'000, 20'000));
    for (const auto& host : world_.computers())
      host->start();
  }

  void copy_disks() {
    hooks_.note("COPY of all disks");
    for (const auto& host : world_.computers())
      host->copy_state(true);
  }

  void put_back_disks() {
    hooks_.note("PUT BACK all disks");
    for (const auto& host : world_.computers()) {
      host->put_back_state();
      host->start();
    }
  }

  void check_past() {
    const auto bought = account_size();
    const auto check_unchanged = [&](std::string_view when) {
      move_price(price_);
      pass(watched_for);
      if (account_size() != bought)
        blame("past_traded", fmt::format("{} the resume, the account has gone from {} to {}", when, bought.to_string(),
                                         account_size().to_string()));
    };
    const auto runs = [](const auto& host) { return host->node() != nullptr; };
    await("I3_no_rest", "the pool does not come up again", searched_within,
          [&] { return std::ranges::all_of(world_.computers(), runs) && hooks_.is_settled(); });
    trade(other_key, account_lot);
    check_unchanged("before");
    change(risk::command::resume{std::string{risk::all_scope}});
    check_unchanged("after");
    if (!found_.violations.empty())
      return;
    pass(searched_within);
    move_price(price_);
    flatten();
    await("closed_late", "a new flatten has left the position", 1min, [this] { return account_size().is_zero(); });
  }

  std::shared_ptr<std::optional<cluster::log_copy>> backup_ = std::make_shared<std::optional<cluster::log_copy>>();
};

} // namespace

strategy_findings try_restore(world& where, const run_plan& plan, const account_hooks& hooks) {
  return restore_trial{where, plan, hooks}.run();
}

} // namespace cafnode::chaos
