#include "chaos/run/aimed_plan.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/direct_plan.hpp"
#include "chaos/run/pool_plan.hpp"

#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

using std::chrono::milliseconds;
using enum strategy_act;

/// Two strategies of one key: the first is at the home, and the second stays at the node where it began. Times count
/// from the moment at which the home is cut off.
class aimed_script {
public:
  explicit aimed_script(run_plan& plan)
      : plan_{plan}, chance_{stream(plan.seed, "aimed run")}, cut_at_{between(3'000ms, 3'500ms)} {
    auto& trading = plan.trading;
    const auto key = trading.strategies.front().key;
    const auto other_node = static_cast<std::size_t>(chance_.between(0, std::ssize(plan.world.nodes) - 1));
    trading.strategies = {{key, 5'000ms, 0, false, true, true, 4}, {key, 5'000ms, other_node, false, true, false, 4}};
    limit_position(0);
    at_home(-2'500ms, place); // the first order of a key begins its block
    at_home(-1'200ms, place);
  }

  [[nodiscard]] milliseconds between(milliseconds from, milliseconds to) {
    return 1ms * chance_.between(from.count(), to.count());
  }

  [[nodiscard]] bool is_on(conf::venue venue) const noexcept { return plan_.world.venue == venue; }

  strategy_step& at_home(milliseconds at, strategy_act act, int amount = 10) {
    return plan_.trading.steps.emplace_back(strategy_step{cut_at_ + at, 0, act, 0, true, units(amount)});
  }

  /// An edit or a cancel is of the other strategy's latest order.
  void elsewhere(milliseconds at, strategy_act act, int amount = 10) {
    auto& step = at_home(at, act, amount);
    step.strategy = 1;
    step.is_of_partner = true;
  }

  void fault(milliseconds at, fault_order what) { plan_.faults.push_back({cut_at_ + at, std::move(what)}); }

  void fault_of_ms(milliseconds at, std::string_view type, milliseconds value, milliseconds lasts) {
    fault(at, {std::string{type}, "", {{"ms", std::to_string(value.count())}}, lasts});
  }

  /// Requests that arrive in that time are carried out so much later.
  void execute_late(milliseconds at, milliseconds by, milliseconds lasts) {
    fault_of_ms(at, simulated(plan_.world.venue).late_execution, by, lasts);
  }

  void reject_orders(milliseconds at, milliseconds lasts) {
    const auto* code = is_on(conf::venue::deribit) ? "10009" : "10019";
    fault(at, {"exchange_reject_next", "", {{"code", code}}, lasts});
  }

  /// The first strategy runs on the machine of its node, with a short lease.
  void run_on_home() {
    plan_.trading.strategies[0].dies_with_node = true;
    plan_.trading.strategies[0].timeout = 1s;
  }

  /// So that a successor is live well before the block ends.
  void bring_nodes_near() { plan_.world.cluster->apart = distances::metro; }

  /// It serves its strategy alone for so long, and is killed then.
  void lose_home(milliseconds alone, milliseconds away = 3s) {
    fault(0ms, {"net_cut", std::string{old_home_target}, {}, alone + 100ms});
    fault(alone, {"kill_node", std::string{old_home_target}, {}, away});
  }

  void limit_position(int most) {
    for (auto& each : plan_.trading.setup)
      each.limits = {.position = units(most)};
  }

  /// At any node.
  void halt() {
    const auto node = static_cast<std::size_t>(chance_.between(0, std::ssize(plan_.world.nodes) - 1));
    plan_.trading.changes.push_back({.scope = "key:" + plan_.trading.strategies[0].key, .at = cut_at_, .node = node});
  }

private:
  [[nodiscard]] base::numeric units(int count) const {
    return market_of(plan_.world).amount_of(base::numeric::whole(count));
  }

  run_plan& plan_;
  base::rng chance_;
  milliseconds cut_at_;
};

/// An unlogged order ends just before the sweep lists the open orders, and the next lists begin to lag.
void end_between_lists(aimed_script& script) {
  script.lose_home(3'200ms);
  script.at_home(1'200ms, place);
  script.fault(1'100ms, {"exchange_lose_events", "", {}, 2'400ms});
  script.fault_of_ms(3'000ms, "exchange_delay_queries", 500ms, 2'500ms);
  script.fault_of_ms(script.between(3'600ms, 4'600ms), "exchange_query_lag", 1'900ms, 3s);
}

/// An unlogged order ends with its home, long before the sweep lists the open orders, and no witness hears of it.
void end_unheard(aimed_script& script) {
  script.lose_home(script.between(400ms, 700ms));
  script.at_home(200ms, place);
  script.fault(100ms, {"exchange_lose_events", "", {}, 2'000ms});
}

/// The exchange cancels the orders of an earlier connection late, or its timer fires. Their strategy cancels them at
/// the home before that has heard of it.
void cancel_lost_orders(aimed_script& script) {
  if (script.is_on(conf::venue::deribit)) {
    script.fault_of_ms(-1'050ms, "exchange_late_cod", 1'000ms, 200ms);
    script.fault(-1'000ms, {"cut_link", pool_connection(0)});
  } else if (script.is_on(conf::venue::okx)) { // on Binance only its deadline tells a timer from a person
    script.fault(100ms, {"exchange_fire_timers", ""});
  }
  script.lose_home(1'200ms);
  script.fault(-50ms, {"exchange_lose_events", "", {}, 500ms});
  script.at_home(script.between(300ms, 500ms), cancel);
  script.at_home(script.between(500ms, 900ms), cancel);
}

/// The new owner finds an order cancelled that the log still wants.
void cancel_unlogged(aimed_script& script) {
  script.lose_home(script.between(200ms, 400ms));
  script.at_home(50ms, cancel);
}

/// The log has an order, but not that the exchange has refused it. Its strategy was told that. The answer is only a
/// little late, since a home that waits longer for the exchange tells nothing early.
void refuse_unlogged(aimed_script& script) {
  script.bring_nodes_near();
  script.reject_orders(-120ms, 120ms);
  script.fault_of_ms(-120ms, "exchange_delay", 80ms, 120ms);
  script.at_home(script.between(-110ms, -50ms), place);
  script.lose_home(350ms);
}

/// The home's last edit is carried out after one that its successor has sent.
void edit_behind_successor(aimed_script& script) {
  script.bring_nodes_near();
  script.execute_late(0ms, 1'900ms, 120ms);
  script.at_home(20ms, edit, 20);
  script.lose_home(150ms);
  script.elsewhere(script.between(900ms, 1'500ms), edit, 30);
}

/// An edit waits at another node while the home acknowledges a later one.
void edit_beside_home(aimed_script& script) {
  script.bring_nodes_near();
  script.lose_home(1'500ms);
  script.elsewhere(script.between(600ms, 950ms), edit, 20);
  script.at_home(script.between(950ms, 1'200ms), edit, 30);
}

/// The home uses its reserve, and other nodes want that room before and after the takeover. Lists hide its order.
void share_last_room(aimed_script& script) {
  script.limit_position(200);
  script.fault_of_ms(-100ms, "exchange_query_lag", 1'900ms, 3s);
  script.lose_home(2'500ms);
  script.at_home(20ms, place, 40); // this one fits a standing reserve too
  script.at_home(25ms, place, 40);
  for (auto at = 300ms; at < 2s; at += 400ms)
    script.elsewhere(at, place, 150);
}

/// Orders go ahead just before a halt, and their records reach the log after it.
void halt_before_records(aimed_script& script) {
  script.halt();
  for (auto at = -60ms; at < 50ms; at += 10ms)
    script.at_home(at, place);
}

/// The strategy dies with the home, which stays away for longer than any lease. One of its orders is unlogged.
void die_with_home(aimed_script& script) {
  script.run_on_home();
  script.at_home(20ms, place);
  script.lose_home(script.between(50ms, 300ms), 40s);
}

/// The home reconnects, so it takes its block back and asks for another. Its log lags, and still shows the first block
/// when an order comes. That order waits at the gate until the next block, and is repeated elsewhere meanwhile.
void wait_between_blocks(aimed_script& script) {
  const auto lag = script.between(250ms, 450ms);
  const auto placed_at = script.between(lag + 150ms, 2 * lag + 100ms);
  script.fault(-1s, {"net_delay", std::string{old_home_target}, {{"ms", std::to_string(lag.count())}}, 4s});
  script.fault(-10ms, {"refuse_dials", std::string{old_home_target}, {}, 200ms});
  script.fault(0ms, {"cut_link", pool_connection(0)});
  script.fault(placed_at - 10ms, {"freeze_actor", pool_connection(0) + "/order_gate", {}, 2 * lag + 400ms});
  script.at_home(placed_at, place);
  script.at_home(placed_at + 10ms, move);
}

constexpr std::array aimed_scripts{&end_between_lists, &cancel_lost_orders,    &cancel_unlogged,
                                   &refuse_unlogged,   &edit_behind_successor, &edit_beside_home,
                                   &share_last_room,   &halt_before_records,   &die_with_home};

} // namespace

void make_aimed_run(run_plan& plan, std::uint64_t which) {
  make_quiet(plan);
  plan.mood = pool_mood::storm;
  plan.faults.clear();
  plan.world.pool->rules.when_unavailable = conf::pool_wait::hold;
  aimed_script script{plan};
  if (plan.seed >= reconnect_seeds_from)
    return wait_between_blocks(script);
  if (plan.seed >= family_seeds_from)
    return end_unheard(script);
  aimed_scripts.at(which % aimed_scripts.size())(script);
}

} // namespace cafnode::chaos
