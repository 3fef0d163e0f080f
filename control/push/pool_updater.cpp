#include "control/push/pool_updater.hpp"

#include "actors/pool/offer_board.hpp"
#include "actors/pool/offer_messages.hpp"
#include "conf/pool_check.hpp"
#include "control/push/pool_planner.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/services.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::control {

namespace {

constexpr std::chrono::minutes logins_within{20}; // each check has a deadline of its own, which is sooner

caf::actor find_named(const process::process_base& self, std::string_view name) {
  const auto found = process::services_of(self.system()).names().whereis(name);
  return found ? found->holder : caf::actor{};
}

void leave_for_restart(config_plan& plan) {
  for (auto each : plan.pool_changes) {
    each.effect = conf::apply_effect::restart_node;
    plan.after_restart.push_back(std::move(each));
  }
}

/// None: any pool may be affected, since any may use the proxies.
std::optional<std::set<std::string>> pools_changed_by(const config_plan& plan) {
  if (plan.changes_egress)
    return std::nullopt;
  std::set<std::string> names;
  for (const auto& each : plan.pools)
    names.insert(each.name);
  return names;
}

} // namespace

base::result<pool_updater::offers, std::string> pool_updater::plan(config_plan& plan, const conf::node_config& running,
                                                                   const conf::node_config& wanted) const {
  if (!board_ || plan.pool_changes.empty()) {
    leave_for_restart(plan);
    return offers{};
  }
  const auto before = board_->offers().wanted();
  if (before->generation == 0)
    return base::failure{std::string{"the pools of this node have not started yet"}};
  auto read = pool::offers_of(wanted);
  if (!read)
    return base::failure{read.fault()};
  auto after = pool::with_ids_of(std::move(read).value(), before->offers);
  plan.pools = board_->read([&](const pool::pool_picture& picture) {
    const pool_comparison offers{before->offers, after, plan.pool_changes, last_market_};
    auto pools = plan_pools(offers, picture.state, plan.node);
    for (auto& each : pools)
      if (each.obstacle.empty())
        each.obstacle = why_hedge_is_wrong(offers, picture, each.name);
    return pools;
  });
  const auto hindrance = board_->offers().progress().hindrance;
  for (auto& each : plan.pools)
    each.waits = hindrance;
  const auto lingers = [](const planned_pool& each) {
    return each.effect == pool_effect::remove && each.orders_live != 0;
  };
  if (std::ranges::any_of(plan.pools, lingers))
    if (const auto faults = conf::check_beside_pools(running, wanted); !faults.empty())
      return base::failure{"a pool that this removes has live orders, and until they are over " +
                           faults.front().message};
  return after;
}

/// Whether the log knows that this key is of the account that has the pool's orders.
bool pool_updater::is_key_proven(const pool::pool_offer& offer) const {
  return board_->read([&offer](const pool::pool_picture& picture) {
    const auto* logged = pool::row_of(picture.tables().pools, offer.spec.name);
    return logged == nullptr || picture.tables().is_one_account(logged->spec.identity, offer.spec.identity);
  });
}

void pool_updater::check_logins(const config_plan& plan, const offers& wanted, const push_limits& limits,
                                std::function<void(std::string refusal)> done) {
  offers checked, unproven;
  for (const auto& each : plan.pools) {
    if (!each.obstacle.empty() && !limits.force) // the change is refused for that
      return done({});
    const bool is_new = each.effect == pool_effect::add;
    if (!each.checks_login || (is_new && each.orders_live == 0 && limits.healthy_within.count() == 0))
      continue;
    const auto& offer = *pool::find_offer(wanted, each.name);
    if (!is_new || !limits.catches_up)
      checked.push_back(offer);
    else if (!is_key_proven(offer))
      unproven.push_back(offer);
  }
  for (auto& each : unproven) // only for the proof, which the log needs before this node can serve that pool
    ask_logins({std::move(each)}, false, [](const std::string&) {});
  ask_logins(std::move(checked), !limits.force && !limits.catches_up, std::move(done));
}

void pool_updater::ask_logins(offers wanted, bool needs_answers, std::function<void(std::string refusal)> done) {
  if (wanted.empty())
    return done({});
  const auto pools = find_named(self_, pool::controller_name);
  if (!pools)
    return done("the pools of this node do not run now");
  process::ask(
      self_, pools, logins_within, pool::login_request{std::move(wanted)},
      [done, needs_answers](const session::order_outcome& answer) {
        done(!needs_answers && answer.end == pool::request_end::unavailable ? "" : answer.text);
      },
      [done](const caf::error&) { done("the pools of this node did not answer"); });
}

void pool_updater::apply(const config_plan& plan, offers wanted) {
  before_.reset();
  if (board_)
    board_->offers().note_changed(pools_changed_by(plan));
  if (plan.pools.empty())
    return;
  before_ = board_->offers().wanted()->offers;
  hand_over(std::move(wanted));
}

void pool_updater::undo() {
  if (auto before = std::exchange(before_, std::nullopt))
    hand_over(std::move(*before));
}

/// A key may have been rotated since the offers were made.
void pool_updater::hand_over(offers wanted) {
  board_->offers().want(pool::with_ids_of(std::move(wanted), board_->offers().wanted()->offers));
  if (const auto pools = find_named(self_, pool::keeper_name))
    process::tell(self_, pools, pool::offers_changed{});
}

bool pool_updater::is_told() const {
  return !before_ || board_->offers().progress().generation == board_->offers().generation();
}

std::string pool_updater::unwell() const {
  return before_ ? board_->offers().progress().unwell : "";
}

} // namespace cafnode::control
