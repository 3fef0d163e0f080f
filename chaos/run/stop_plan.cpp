#include "chaos/run/stop_plan.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/run/pool_plan.hpp"
#include "chaos/strategies/stop_load.hpp"

#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

stop_act draw_stop_act(base::rng& chance) {
  using enum stop_act;
  constexpr std::array acts{place,  place,      place_pair, edit,       edit,  edit,       edit_to_wrong_side,
                            cancel, move_price, move_price, move_price, quote, cancel_all, strategy_dies,
                            halt,   flatten};
  return acts.at(chance.next() % acts.size());
}

/// Half of the steps come close to a fault, and a move of the price often meets a request on its way.
std::vector<stop_step> draw_stop_steps(const run_plan& plan, base::rng& chance) {
  std::vector<stop_step> steps;
  const std::chrono::microseconds lead = stop_load::lead;
  for (const auto act : {stop_act::place, stop_act::place_pair, stop_act::quote})
    steps.push_back({-lead, act, chance.next()});
  for (int count = 0; count < 16; ++count) {
    auto at = 1us * chance.between(-lead / 1us * 3 / 4, plan.size.span / 1us);
    if (!plan.faults.empty() && chance.chance(1, 2)) {
      const auto& fault = plan.faults[chance.next() % plan.faults.size()];
      const std::chrono::microseconds lasts = fault.what.lasts < 1min ? fault.what.lasts : 1s;
      at = fault.at + 1us * (chance.chance(1, 2) ? chance.between(-30'000, 5'000) : chance.between(0, lasts / 1us));
    }
    steps.push_back({at, draw_stop_act(chance), chance.next()});
    if (chance.chance(1, 4))
      steps.push_back({at + 1us * chance.between(0, 30'000), stop_act::move_price, chance.next()});
  }
  return steps;
}

/// Binance takes the cancel of an edit. Then it lacks the margin for any stop, or it times out and a halt follows.
void fail_replacement(run_plan& plan, std::vector<stop_step>& steps, base::rng& chance) {
  const auto at = 1ms * chance.between(0, plan.size.span / 1ms);
  const bool times_out = chance.chance(1, 2);
  plan.faults.push_back({at,
                         {"exchange_reject_next",
                          "",
                          {{"code", times_out ? "-1007" : "-2019"}, {"method", "algoOrder.place"}},
                          1ms * chance.between(500, 6'000)}});
  for (int edits = 0; edits < 2; ++edits)
    steps.push_back({at, stop_act::edit, chance.next()});
  if (times_out)
    steps.push_back({at + 500ms, stop_act::halt, chance.next()});
}

/// The log is lost between the cancel of an edit and its new stop, or the stop's node is.
void interrupt_replacement(run_plan& plan, std::vector<stop_step>& steps, base::rng& chance) {
  const auto at = 1ms * chance.between(0, plan.size.span / 1ms);
  const auto spared = chance.next() % plan.world.nodes.size();
  const auto lost_at = at + 1us * chance.between(0, std::int64_t{1'000} << chance.between(1, 10));
  for (std::size_t node = 0; node < plan.world.nodes.size(); ++node)
    if (node != spared)
      plan.faults.push_back(
          {lost_at, {"kill_node", plan.world.nodes[node].name, {}, 1ms * chance.between(500, 6'000)}});
  for (int edits = 0; edits < 4; ++edits)
    steps.push_back({at, stop_act::edit, chance.next()});
}

} // namespace

run_plan draw_stop_plan(std::uint64_t seed, conf::venue venue) {
  auto plan = draw_pool_plan(seed, venue);
  auto chance = stream(seed, "stops");
  auto& world = plan.world;
  world.market = 0;
  world.pool->rules.cover = conf::pool_cover::none;
  world.pool->rules.cover_instrument.clear();
  // A flatten takes a sale without a key for a close by hand, and asks a person. The accounts' runs have those.
  for (auto& operation : plan.operations)
    operation.buys = true;
  plan.others.clear();
  plan.pushes.clear();
  plan.trading = {};
  plan.trading.restricts_users = true; // by halts
  // These end a stop, or take its position, without any fault of a node.
  std::erase_if(plan.faults, [](const planned_fault& each) {
    return each.what.type == "others_cancel" || each.what.type == "exchange_liquidate";
  });
  if (venue == conf::venue::binance && chance.chance(1, 2)) // its documents leave that open
    world.exchange_settings.insert(1, R"("countdown_takes_stops":true,)");
  auto steps = draw_stop_steps(plan, chance);
  if (venue == conf::venue::binance && chance.chance(1, 4))
    fail_replacement(plan, steps, chance);
  if (chance.chance(1, 2))
    steps.push_back({-stop_load::lead, stop_act::limit_loss, chance.next()});
  world.has_makers = chance.chance(2, 3);
  if (venue == conf::venue::binance && chance.chance(1, 3))
    interrupt_replacement(plan, steps, chance);
  plan.stops = std::move(steps);
  return plan;
}

} // namespace cafnode::chaos
