#include "chaos/strategies/strategy_plan.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/run/prices.hpp"

#include <algorithm>
#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr std::array key_names{"maker", "taker"};
constexpr std::size_t strategy_count = 3; // so two share a key
constexpr int trades_of_each = 18;

template<class Value>
Value one_of(base::rng& chance, std::initializer_list<Value> all) {
  return all.begin()[chance.between(0, std::ssize(all) - 1)];
}

base::numeric units_of(base::rng& chance, std::initializer_list<int> all) {
  return base::numeric::whole(one_of(chance, all));
}

std::chrono::milliseconds time_within(base::rng& chance, std::chrono::milliseconds from, std::chrono::milliseconds to) {
  return 1ms * chance.between(from.count(), to.count());
}

std::string scope_of_key(std::string_view key) {
  return "key:" + std::string{key};
}

limit_set draw_key_limits(base::rng& chance) {
  return {units_of(chance, {0, 100, 120}), units_of(chance, {0, 0, 90, 140}), units_of(chance, {0, 4}),
          units_of(chance, {0, 200, 300, 500}), one_of(chance, {0U, 0U, 3U, 6U})};
}

limit_set draw_pool_limits(base::rng& chance, const strategy_setting& setting) {
  const auto position = units_of(chance, {0, 800, 1'500});
  return {units_of(chance, {150, 250, 400}), units_of(chance, {0, 0, 200}), units_of(chance, {0, 0, 4}),
          setting.hedges_losses ? base::numeric{} : position, one_of(chance, {0U, 0U, 8U, 15U})};
}

/// Below what rests already, so that it cannot be restored.
limit_set tightened(base::rng& chance, limit_set limits) {
  if (chance.chance(1, 2) || limits.position.is_zero())
    limits.amount = units_of(chance, {30, 60});
  else
    limits.position = units_of(chance, {50, 100});
  return limits;
}

void draw_setup(base::rng& chance, const strategy_setting& setting, strategy_plan& plan) {
  const bool second_needs_lease = !chance.chance(1, 5);
  for (const auto* key : key_names) {
    const bool needs_lease = key == key_names.front() || second_needs_lease;
    plan.setup.push_back({.kind = change_kind::create_key, .scope = scope_of_key(key), .needs_lease = needs_lease});
    plan.setup.push_back({change_kind::set_limits, scope_of_key(key), draw_key_limits(chance)});
  }
  if (chance.chance(1, 3)) {
    plan.setup.push_back(
        {change_kind::set_limits, "pool:" + std::string{pool_name}, draw_pool_limits(chance, setting)});
    plan.restricts_users = true;
  }
  for (std::size_t each = 0; each < strategy_count; ++each) {
    const auto timeout = one_of(chance, {500ms, 1'000ms, 2'000ms, 3'200ms, 5'000ms});
    plan.strategies.push_back({key_names.at(each % 2), each % 2 == 0 || second_needs_lease ? timeout : 0ms,
                               static_cast<std::size_t>(chance.between(0, 14)) % setting.nodes, chance.chance(1, 3)});
  }
}

void draw_change(base::rng& chance, strategy_plan& plan) {
  const auto at = time_within(chance, 1s, 6s), later = at + time_within(chance, 200ms, 2s);
  auto first = plan.setup.at(static_cast<std::size_t>(chance.between(0, std::ssize(plan.setup) - 1)));
  if (first.kind == change_kind::create_key && chance.chance(1, 3)) {
    plan.changes.push_back({.kind = change_kind::revoke_key, .scope = first.scope, .at = at});
    first.at = later;
    plan.changes.push_back(first);
  } else if (first.kind == change_kind::set_limits && chance.chance(2, 3)) {
    plan.changes.push_back(
        {.kind = first.kind, .scope = first.scope, .limits = tightened(chance, first.limits), .at = at});
  } else {
    const auto scope = one_of(chance, {first.scope, first.scope, "pool:" + std::string{pool_name}, std::string{"all"}});
    plan.changes.push_back({change_kind::halt, scope, {}, chance.chance(1, 3), chance.chance(1, 3), true, at});
    plan.changes.push_back({.kind = change_kind::resume, .scope = scope, .at = later});
    plan.restricts_users |= !scope.starts_with("key:");
  }
}

strategy_step draw_trade(base::rng& chance, std::size_t strategy, bool mostly_buys) {
  using enum strategy_act;
  using enum price_range;
  return {1us * chance.between(0, std::chrono::microseconds{strategy_plan::span - 500ms}.count()),
          strategy,
          one_of(chance, {place, place, place, place, place, place, race, race, twin, burst, edit, edit, edit, edit,
                          cancel, fill, fill, fill}),
          static_cast<std::size_t>(chance.between(0, 59)),
          chance.chance(3, 4) == mostly_buys,
          units_of(chance, {10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110, 130, 200}),
          one_of(chance, {resting, resting, resting, resting, resting, resting, beyond_collar, taking}),
          chance.chance(1, 8)};
}

void draw_mishap(base::rng& chance, std::size_t strategy, strategy_plan& plan) {
  using enum strategy_act;
  auto step = draw_trade(chance, strategy, true);
  step.act = one_of(chance, {hang, hang, die, leave, move, move, move});
  step.lasts = time_within(chance, 300ms, plan.strategies[strategy].timeout + 1'500ms);
  plan.steps.push_back(step);
  if ((step.act == die || step.act == leave) && chance.chance(1, 2))
    plan.steps.push_back(
        {std::min<std::chrono::microseconds>(step.at + step.lasts, strategy_plan::span), strategy, start});
}

/// Some stalls are too short for the client to notice, and some outlast its lease.
void draw_socket_fault(base::rng& chance, std::size_t strategy, strategy_plan& plan) {
  auto step = draw_trade(chance, strategy, true);
  step.act = one_of(chance, {strategy_act::cut, strategy_act::stall});
  step.lasts = time_within(chance, 50ms, 3s);
  plan.steps.push_back(step);
}

/// Only a login without a lease does not wait for the log, so only its resumed stream can be ahead of the node.
void draw_quick_moves(base::rng& chance, std::size_t strategy, strategy_plan& plan) {
  constexpr int moves = 6;
  for (int each = 0; each < moves; ++each) {
    auto step = draw_trade(chance, strategy, true);
    step.act = strategy_act::place;
    plan.steps.push_back(step);
    plan.steps.push_back({step.at + time_within(chance, 1ms, 400ms), strategy, strategy_act::move});
  }
}

/// A gateway closes the sockets of a revoked key, so only orders that are on their way then meet the revocation.
void draw_orders_at(base::rng& chance, const rule_change& revocation, strategy_plan& plan) {
  constexpr int orders = 3;
  for (std::size_t strategy = 0; strategy < strategy_count; ++strategy)
    for (int each = 0; each < orders && scope_of_key(plan.strategies[strategy].key) == revocation.scope; ++each) {
      auto step = draw_trade(chance, strategy, true);
      step.act = strategy_act::place;
      step.at = revocation.at + time_within(chance, 0ms, 200ms);
      plan.steps.push_back(step);
    }
}

/// Somebody trades before the halt, so that there is a position. Only one of the two sides reduces it.
void draw_exits_under(base::rng& chance, const rule_change& halt, strategy_plan& plan) {
  for (std::size_t strategy = 0; strategy < strategy_count; ++strategy) {
    if (halt.scope.starts_with("key:") && scope_of_key(plan.strategies[strategy].key) != halt.scope)
      continue;
    plan.steps.push_back({halt.at - time_within(chance, 100ms, 600ms), strategy, strategy_act::fill, strategy, true,
                          base::numeric::whole(10)});
    for (const bool buys : {true, false})
      plan.steps.push_back({halt.at + time_within(chance, 100ms, 500ms), strategy, strategy_act::place, 0, buys,
                            base::numeric::whole(10), price_range::resting, true});
  }
}

} // namespace

strategy_plan draw_strategies(std::uint64_t seed, const strategy_setting& setting) {
  auto chance = stream(seed, "strategies");
  strategy_plan plan;
  draw_setup(chance, setting, plan);
  for (auto left = chance.between(0, 3); left > 0; --left)
    draw_change(chance, plan);
  std::ranges::stable_sort(plan.changes, {}, &rule_change::at);
  const bool mostly_buys = chance.chance(2, 3);
  for (std::size_t strategy = 0; strategy < strategy_count; ++strategy) {
    for (int each = 0; each < trades_of_each; ++each)
      plan.steps.push_back(draw_trade(chance, strategy, mostly_buys));
    for (auto left = chance.between(0, 2); left > 0; --left)
      draw_mishap(chance, strategy, plan);
  }
  if (chance.chance(1, 3))
    plan.mark_jumps_at = time_within(chance, 1s, 4s);
  if (setting.is_storm && chance.chance(1, 6))
    plan.marks_stop_at = time_within(chance, 500ms, 1'500ms);
  for (std::size_t strategy = 0; strategy < strategy_count; ++strategy)
    for (auto left = chance.between(0, 2); left > 0; --left)
      draw_socket_fault(chance, strategy, plan);
  for (std::size_t strategy = 0; strategy < strategy_count; ++strategy)
    if (plan.strategies[strategy].timeout == 0ms)
      draw_quick_moves(chance, strategy, plan);
  for (const auto& each : plan.changes)
    if (each.kind == change_kind::revoke_key)
      draw_orders_at(chance, each, plan);
  auto exits = stream(seed, "exits under halts");
  for (const auto& each : plan.changes)
    if (each.kind == change_kind::halt && each.is_reduce_only)
      draw_exits_under(exits, each, plan);
  if (stream(seed, "read-only keys").chance(1, 3)) {
    plan.setup.push_back({.kind = change_kind::create_key, .scope = "key:copy", .reads_pool = std::string{pool_name}});
    plan.setup.push_back({.kind = change_kind::create_key, .scope = "key:outsider", .reads_pool = "elsewhere"});
  }
  return plan;
}

void cross_changes(base::rng& chance, std::size_t node, std::chrono::milliseconds resumed_at, strategy_plan& plan) {
  const auto scope =
      one_of(chance, {scope_of_key(key_names.front()), "pool:" + std::string{pool_name}, std::string{"all"}});
  const rule_change halt{.kind = change_kind::halt, .scope = scope, .keeps_orders = chance.chance(1, 2)};
  rule_change older{.kind = change_kind::resume, .scope = scope, .at = resumed_at, .node = node};
  if (chance.chance(1, 4)) { // a halt that allows more
    older.kind = change_kind::halt;
    older.is_reduce_only = true;
  }
  plan.changes = {halt, older, halt};
  plan.changes.back().at = resumed_at + 1ms;
  plan.restricts_users |= !scope.starts_with("key:");
}

void add_position_sets(base::rng& chance, const simulated_market& market, strategy_plan& plan) {
  for (const auto& step : plan.steps)
    if ((step.act == strategy_act::fill || step.range == price_range::taking) && chance.chance(1, 4))
      plan.changes.push_back({.kind = change_kind::set_position,
                              .scope = scope_of_key(plan.strategies[step.strategy].key),
                              .at = std::chrono::ceil<std::chrono::milliseconds>(step.at),
                              .size = market.amount_of(units_of(chance, {0, 100, 200, 300}))});
  std::ranges::stable_sort(plan.changes, {}, &rule_change::at);
}

void scale_to(const simulated_market& market, strategy_plan& plan) {
  for (auto* changes : {&plan.setup, &plan.changes})
    for (auto& each : *changes) {
      each.limits.amount = market.amount_of(each.limits.amount);
      each.limits.position = market.amount_of(each.limits.position);
      each.limits.value = market.value_of(market.amount_of(each.limits.value), price_at(true, 0));
    }
  for (auto& each : plan.steps)
    each.amount = market.amount_of(each.amount);
}

} // namespace cafnode::chaos
