#include "chaos/run/direct_plan.hpp"

#include "actors/orders/label.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/aimed_plan.hpp"
#include "chaos/run/pool_plan.hpp"

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

template<class Value>
Value one_of(base::rng& chance, std::initializer_list<Value> all) {
  return all.begin()[chance.between(0, std::ssize(all) - 1)];
}

strategy_step step_at(base::rng& chance, const run_plan& plan, std::chrono::microseconds at, std::size_t strategy,
                      strategy_act act) {
  strategy_step step{at, strategy, act, static_cast<std::size_t>(chance.between(0, 59)), chance.chance(4, 5)};
  step.amount = market_of(plan.world).amount_of(base::numeric::whole(one_of(chance, {10, 20, 30, 40, 60, 90})));
  step.lasts = one_of(chance, {0ms, 2ms, 30ms, 200ms, 1'500ms});
  return step;
}

/// One strategy quotes at the home, well within its limits, and waits for each answer.
void make_timed_run(base::rng& chance, run_plan& plan) {
  using enum strategy_act;
  auto& world = plan.world;
  auto& trading = plan.trading;
  plan.mood = pool_mood::gentle;
  make_quiet(plan);
  trading.answers_within = 2 * world.travel_most + 1ms;
  trading.strategies = {{trading.strategies.front().key, 5'000ms, 0, false, true, true, 2}};
  for (auto& each : trading.setup)
    each.limits = {{}, {}, each.limits.collar, market_of(world).amount_of(base::numeric::whole(100'000)), 200};
  for (auto at = 1'200ms; at < strategy_plan::span - 500ms; at += 100ms) {
    const auto act = at < strategy_plan::warm_after ? place : one_of(chance, {place, edit, edit, cancel, fill});
    trading.steps.push_back(step_at(chance, plan, at, 0, act));
  }
  if (const auto how = chance.between(0, 2); how != 0) // no order waits for it
    plan.faults.push_back({strategy_plan::warm_after + 1s,
                           {how == 1 ? "kill_actor" : "freeze_actor", "**/controller", {}, how == 1 ? 0s : 2s}});
}

/// Orders come close together around that time, so that each kind of record is unlogged in some run.
void add_busy_time(base::rng& chance, run_plan& plan, std::chrono::milliseconds lost_at) {
  using enum strategy_act;
  auto& trading = plan.trading;
  for (std::size_t strategy = 0; strategy < trading.strategies.size(); ++strategy) {
    for (int each = 0; each < 3; ++each)
      trading.steps.push_back(step_at(chance, plan, 1ms * chance.between(300, 1'500), strategy, place));
    for (int each = 0; each < 12; ++each) {
      const auto at = lost_at + 1ms * chance.between(-300, one_of(chance, {100, 1'500, 4'000}));
      const auto act = one_of(chance, {place, place, race, twin, withdraw, withdraw, overtake, edit, edit, edit, edit,
                                       cancel, cancel, fill, stall, move});
      trading.steps.push_back(step_at(chance, plan, std::min<std::chrono::microseconds>(at, 7'400ms), strategy, act));
    }
  }
}

void lose_home(base::rng& chance, run_plan& plan, std::chrono::milliseconds at) {
  const auto add = [&plan](std::chrono::milliseconds when, std::string type, std::string_view target,
                           std::chrono::milliseconds lasts) {
    plan.faults.push_back({when, {std::move(type), std::string{target}, {}, lasts}});
  };
  const auto alone = 1ms * chance.between(100, 2'500);
  const auto how = chance.between(0, 6);
  if (how == 6) { // from the exchange, and neither side is told
    add(at, "hold_link", pool_connection(0), 3 * alone);
    add(at, "swallow_dials", old_home_target, 3 * alone);
  } else if (how == 0) {
    add(at, "kill_node", old_home_target, 1ms * chance.between(200, 6'000));
  } else if (how == 1) {
    add(at, "freeze_node", old_home_target, 1ms * chance.between(300, 6'000));
  } else {
    add(at, "net_cut", old_home_target, how == 2 ? 1ms * chance.between(300, 8'000) : alone + 100ms);
    if (how != 2) // it takes all that it has done alone to its grave
      add(at + alone, "kill_node", old_home_target, 1ms * chance.between(200, 4'000));
  }
  if (chance.chance(1, 5))
    add(at + alone + 1ms * chance.between(300, 3'000), one_of(chance, {"kill_node", "net_cut"}), new_home_target, 1s);
}

/// What the exchange does to a sweep, and to the orders of the lost home.
void trouble_exchange(base::rng& chance, run_plan& plan, std::chrono::milliseconds at) {
  const auto& venue = simulated(plan.world.venue);
  const auto soon = at + 1ms * chance.between(-200, 1'500);
  if (chance.chance(1, 4))
    plan.faults.push_back({soon, {"cut_link", pool_connection(0)}});
  // Only Deribit's engine checks a deadline again. Elsewhere the promise holds for a delay within `orders.query_lag`.
  const auto late_ms = plan.world.venue == conf::venue::deribit ? 9'000 : 1'900;
  if (chance.chance(1, 4))
    plan.faults.push_back(
        {soon, {std::string{venue.late_execution}, "", {{"ms", std::to_string(chance.between(200, late_ms))}}, 1s}});
  if (chance.chance(1, 4))
    plan.faults.push_back({at + 1ms * chance.between(0, 4'000),
                           {"exchange_query_lag", "", {{"ms", std::to_string(chance.between(500, 1'900))}}, 8s}});
  if (chance.chance(1, 3)) // the new owner's first lists lack what the home did last
    plan.faults.push_back({at - 500ms, {"exchange_query_lag", "", {{"ms", "1900"}}, 8s}});
}

/// Only a limit for any instrument has a standing reserve. Users may trade other instruments, so pools keep their
/// names.
void limit_any_instrument(strategy_plan& trading) {
  for (auto* changes : {&trading.setup, &trading.changes})
    for (auto& change : *changes)
      change.is_for_any = change.scope.starts_with("key:");
}

/// Gives the second key a name whose code in labels is that of the first.
void share_key_code(strategy_plan& trading) {
  const auto first = trading.strategies.at(0).key;
  const auto second = trading.strategies.at(1).key;
  auto name = second;
  for (int number = 1; orders::usual_code_of(name) != orders::usual_code_of(first); ++number)
    name = second + std::to_string(number);
  for (auto& strategy : trading.strategies)
    strategy.key = strategy.key == second ? name : strategy.key;
  for (auto* changes : {&trading.setup, &trading.changes})
    for (auto& change : *changes)
      change.scope = change.scope == "key:" + second ? "key:" + name : change.scope;
}

} // namespace

void draw_early_clients(run_plan& plan) {
  auto chance = stream(plan.seed, "early clients");
  for (auto& each : plan.trading.strategies) {
    each.is_early = chance.chance(4, 5);
    each.seeks_home = chance.chance(2, 3);
    each.marks_first = one_of(chance, {0U, 2U, 4U});
  }
}

void use_default_rate(world_plan& world) {
  world.orders_per_second = simulated(world.venue).lowest_tier;
  world.orders_burst = world_plan{}.orders_burst;
}

void make_direct(run_plan& plan) {
  plan.world.pool->rules.durability = conf::pool_durability::direct;
}

void make_quiet(run_plan& plan) {
  auto& world = plan.world;
  auto& trading = plan.trading;
  plan.takes_rare_branches = false;
  plan.operations.resize(1);
  world.cluster->apart = distances::continents;
  world.travel_most = 500us;
  for (const std::string_view delay : {R"("shuffle_ms":)", R"("engine_delay_ms":)"}) // the exchange's own
    if (const auto at = world.exchange_settings.find(delay); at != std::string::npos)
      world.exchange_settings.replace(at, world.exchange_settings.find_first_of(",}", at) - at,
                                      std::string{delay} + "0");
  world.pool->rules.cover = conf::pool_cover::none;
  world.pool->rules.cover_instrument.clear();
  world.pool->rules.rebalance = false;
  trading.changes.clear();
  trading.steps.clear();
  trading.mark_jumps_at = trading.marks_stop_at = strategy_plan::span;
}

void make_direct_run(run_plan& plan) {
  auto chance = stream(plan.seed, "direct run");
  make_direct(plan);
  std::erase_if(plan.faults, [](const planned_fault& each) { return each.what.type != "others_fill"; });
  plan.world.orders_per_second = plan.world.orders_burst = ample_rate;
  auto rules = stream(plan.seed, "block rules");
  if (rules.chance(1, 3) || (plan.seed >= family_seeds_from && plan.seed < reconnect_seeds_from)) {
    limit_any_instrument(plan.trading);
    plan.sure_branch = "block.covers_by_rules";
  }
  if (plan.seed >= aimed_seeds_from)
    return make_aimed_run(plan, plan.seed);
  // Among ordinary seeds, the remainder has already chosen the runs that have strategies.
  const auto kind = (plan.seed < direct_seeds_from ? plan.seed / 8 : plan.seed) % 8;
  if (kind == 4)
    return make_aimed_run(plan, plan.seed / (plan.seed < direct_seeds_from ? 64 : 8));
  if (kind == 0)
    return make_timed_run(chance, plan);
  plan.mood = pool_mood::storm;
  if (rules.chance(1, 3))
    share_key_code(plan.trading);
  if (stream(plan.seed, "direct rate").chance(3, 4))
    use_default_rate(plan.world);
  if (chance.chance(1, 2))
    plan.world.cluster->apart = distances::continents;
  if (chance.chance(1, 2)) // most orders go ahead, and reach the position limit
    for (auto& each : plan.trading.setup)
      each.limits = {.position = each.limits.position};
  const auto at = 1ms * chance.between(2'000, 4'000);
  add_busy_time(chance, plan, at);
  lose_home(chance, plan, at);
  trouble_exchange(chance, plan, at);
}

} // namespace cafnode::chaos
