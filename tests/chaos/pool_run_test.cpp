#include "chaos/driver/mutant.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/run/hedge_plan.hpp"
#include "chaos/run/pool_plan.hpp"
#include "chaos/run/simulation_run.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

/// Three nodes with a pool of two connections, users who place and edit, somebody else on the account, and no fault.
run_plan calm_pool() {
  auto plan = draw_pool_plan(1);
  plan.faults.clear();
  plan.operations.clear();
  plan.world.pool->rules = {};
  plan.world.orders_per_second = plan.world.orders_burst = ample_rate;
  plan.quiet = {};
  const auto amount = base::numeric::whole(10);
  for (std::size_t each = 0; each < 12; ++each) {
    plan.operations.push_back({.at = 100ms * each, .ticks_away = 100, .amount = amount});
    plan.operations.push_back({.at = 2s + 100ms * each, .act = user_act::edit, .aims_at = each, .amount = amount});
  }
  plan.others = {{.at = 1s, .ticks_away = 500, .amount = amount, .label = "by.hand"}};
  return plan;
}

// Storms seldom lose a home with an unlogged order while the lists are far behind, so a fixed plan catches this.
constexpr auto swept_by_time = driver::mutant{"swept_by_time", "actors/session/gate/block_sweeper.cpp",
                                              "takes lists for complete because the lag has passed"};

/// A home is cut off, sends an order ahead of the log of which no witness hears, and is killed.
run_plan lost_before_records(conf::venue venue, std::uint64_t run = 0) {
  return draw_pool_plan(family_seeds_from + run, venue);
}

std::set<std::string> broken_by(const run_history& history) {
  std::set<std::string> rules;
  for (const auto& each : check_run(history).violations)
    rules.insert(each.rule);
  return rules;
}

std::set<std::string> left_out(const verdict& found) {
  std::set<std::string> rules;
  for (const auto& each : all_rules())
    if (!found.dangers.checked.contains(std::string{each.name}))
      rules.emplace(each.name);
  return rules;
}

} // namespace

SCENARIO("a pool faces every rule but those for a node's own connections, and those of other venues") {
  const auto found = check_run(simulate(calm_pool()));
  for (const auto& each : found.violations)
    FAIL_CHECK(to_text(each));
  CAPTURE(fmt::format("{}", fmt::join(left_out(found), " ")));
  CHECK(left_out(found) == std::set<std::string>{"rollback_unnoticed", "outside_lease", "doubt_denied", "ban_knocked",
                                                 "label_sent_twice", "cancel_overruled", "timer_missing",
                                                 "timer_unpermitted", "ban_earned", "listen_key_deleted",
                                                 "healthy_untrue"});
  for (const auto* rule : {"flags_dropped", "others_touched", "edit_undone", "done_but_not", "lives_unseen"})
    CHECK_MESSAGE(found.dangers.checked.at(rule) > 0, rule);
}

SCENARIO("a pool whose edits drop post-only, or that adopts the orders of others, breaks the rule for that") {
  auto plan = calm_pool();
  plan.mutant = "edit_drops_post_only";
  CHECK(broken_by(simulate(plan)).contains("flags_dropped"));
  plan.mutant = "siblings_adopted";
  CHECK(broken_by(simulate(plan)).contains("others_touched"));
}

SCENARIO("an answer about an order in parts counts for each part") {
  auto plan = calm_pool();
  plan.world.pool->rules.strategy = conf::pool_strategy::distribute;
  plan.world.pool->rules.part_lots = 5;
  plan.operations = {{.at = 1s, .ticks_away = 100, .amount = base::numeric::whole(200)}};
  plan.others.clear();
  const auto history = simulate(plan);
  std::set<std::string> answered;
  for (const auto& each : history.written.told.answers)
    if (each.outcome == "done")
      answered.insert(each.label);
  REQUIRE(history.written.exchange.orders.size() > 1);
  for (const auto& [id, order] : history.written.exchange.orders)
    CHECK(answered.contains(order.label));
  CHECK(broken_by(history).empty());
}

SCENARIO("the pool that hedges is held to the rules by the log of its own exchange") {
  auto plan = draw_hedge_plan(1, conf::venue::deribit, conf::venue::bybit);
  while (plan.hedging->is_size_wrong) // such a rule places nothing
    plan = draw_hedge_plan(plan.seed + 1, conf::venue::deribit, conf::venue::bybit);
  std::erase_if(plan.faults, [](const planned_fault& each) { return each.what.type != "others_fill"; });
  plan.hedging->steps.clear();
  plan.quiet = 5s;
  auto history = simulate(plan);
  CHECK(broken_by(history).empty());
  std::erase_if(history.hedges->target.told.events,
                [](const told_event& each) { return each.what.kind == "fill_seen"; });
  CHECK(fmt::format("{}", fmt::join(broken_by(history), " ")) == "fill_untold");
}

SCENARIO("a fill that is committed just as all nodes crash gets its event when they have caught up") {
  auto plan = calm_pool();
  plan.mood = pool_mood::storm;
  plan.operations = {{.at = 1s, .ticks_away = -20, .amount = base::numeric::whole(10)}};
  plan.others.clear();
  const auto calm = simulate(plan).written.told;
  const auto seen =
      std::ranges::find_if(calm.events, [](const told_event& each) { return each.what.kind == "fill_seen"; });
  REQUIRE(seen != calm.events.end());
  const auto just_before = 1s + 1ms * ((seen->at_us - calm.answers.at(0).asked_us - 1) / 1000);
  for (const auto& node : plan.world.nodes)
    plan.faults.push_back({just_before, {"kill_node", node.name, {}, 500ms}});
  CHECK(broken_by(simulate(plan)).empty());
  plan.mutant = "caught_up_fills_unpublished";
  CHECK(broken_by(simulate(plan)).contains("fill_untold"));
}

SCENARIO("a refused connection rests at its next owner, and is back soon after its key works again") {
  auto plan = calm_pool();
  plan.mood = pool_mood::storm;
  plan.faults = {{4s, {"exchange_refuse_auth", {}, {}, 40s}}, {4010ms, {"cut_link", "quotes-1"}}};
  const auto found = check_run(simulate(plan));
  for (const auto& each : found.violations)
    FAIL_CHECK(to_text(each));
  CHECK_FALSE(found.excused.contains("refusal_lost_with_node"));
  plan.mutant = "refusal_not_shared";
  CHECK(broken_by(simulate(plan)).contains("refused_key_tried"));
}

namespace {

/// All orders of a calm pool are cancelled just after this fault has begun.
run_plan cancels_under(fault_order fault) {
  auto plan = calm_pool();
  plan.mood = pool_mood::storm;
  plan.world.pool->count = 3;
  plan.faults = {{3400ms, std::move(fault)}};
  for (std::size_t each = 0; each < 12; ++each)
    plan.operations.push_back({.at = 3500ms + 10ms * each, .act = user_act::cancel, .aims_at = each, .amount = {}});
  return plan;
}

std::size_t overdue_alarms(simulation_run& run) {
  std::size_t most = 0;
  for (const auto& each : run.world().computers()) {
    const auto count = std::ranges::count(each->told().of_cluster, "cancel_overdue", &observe::event::kind);
    most = std::max(most, static_cast<std::size_t>(count));
  }
  return most;
}

} // namespace

TEST_CASE("while the exchange reads nothing the clock of a cancel stands still, and a person is told once") {
  simulation_run run{cancels_under({"exchange_freeze", {}, {}, 20s})};
  run.run();
  CHECK_FALSE(broken_by(run.history()).contains("cancel_late"));
  CHECK(overdue_alarms(run) == 1);
}

TEST_CASE("cancels that other sessions send for a held socket take less than a second, and raise no alarm") {
  simulation_run run{cancels_under({"hold_link", "quotes-1", {}, 20s})};
  run.run();
  const auto history = run.history();
  CHECK(history.hazards.at("cancel_held_to_bound") > 0);
  CHECK(history.hazards.at("cancel_took_a_second") == 0);
  CHECK_FALSE(broken_by(history).contains("cancel_late"));
  CHECK(overdue_alarms(run) == 0);
}

SCENARIO("a new owner finds the unrecorded orders that ended with their node") {
  auto plan = lost_before_records(conf::venue::deribit);
  for (const auto& each : check_run(simulate(plan)).violations)
    FAIL_CHECK(to_text(each));
  plan.mutant = "sweep_skips_closed";
  CHECK(broken_by(simulate(plan)).contains("end_untold"));
}

SCENARIO("a new owner finds unrecorded orders however late the exchange lists them") {
  // Only in some runs does the home have such an order.
  bool is_mutant_caught = false;
  for (std::uint64_t run = 1; run <= 8 && !is_mutant_caught; ++run) {
    auto plan = lost_before_records(conf::venue::bybit, run);
    plan.faults.push_back({plan.faults.front().at, {"exchange_query_lag", "", {{"ms", "40000"}}, 45s}});
    for (const auto& each : check_run(simulate(plan)).violations)
      FAIL_CHECK(to_text(each));
    plan.mutant = swept_by_time.name;
    is_mutant_caught = !broken_by(simulate(plan)).empty();
  }
  CHECK(is_mutant_caught);
}
