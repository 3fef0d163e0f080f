#include "chaos/run/hedge_plan.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/run/pool_plan.hpp"
#include "chaos/run/prices.hpp"

#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

template<class List>
auto one_of(base::rng& chance, const List& all) {
  return all[chance.next() % all.size()];
}

conf::venue venue_but(base::rng& chance, std::optional<conf::venue> taken) {
  for (;;)
    if (const auto venue = static_cast<conf::venue>(chance.next() % conf::words_of(conf::venue{}).size());
        venue != taken)
      return venue;
}

/// So many hundredths of the fill's value.
conf::hedge_size size_between(const simulated_market& from, const simulated_market& to, std::int64_t percent) {
  const bool from_usd = from.units_per_coin == 0;
  const bool to_usd = to.units_per_coin == 0;
  const auto times = (from_usd ? from.plan_units : 1) * (to_usd ? 1 : to.units_per_coin);
  const auto per = (from_usd ? 1 : from.units_per_coin) * (to_usd ? to.plan_units : 1);
  return {base::numeric::scaled(times * percent, 2), base::numeric::whole(per),
          from_usd == to_usd ? conf::price_use::none
          : from_usd         ? conf::price_use::per
                             : conf::price_use::times};
}

world_plan draw_target(const world_plan& first, conf::venue venue, base::rng& chance) {
  world_plan target{chance.next(), 0};
  target.venue = venue;
  target.travel_most = one_of(chance, std::array{500us, 5'000us, 40'000us});
  target.orders_per_second = std::max<std::int64_t>(30, simulated(venue).lowest_tier);
  target.orders_burst = 50;
  target.nodes = first.nodes;
  target.cluster = first.cluster;
  target.pool = pool_plan{static_cast<std::uint32_t>(chance.between(1, 3))};
  target.pool->rules.durability = chance.chance(1, 3) ? conf::pool_durability::direct : conf::pool_durability::quorum;
  simulated(venue).draw_settings(target, 1, chance);
  return target;
}

/// The target pool has a rule for the instrument of the hedges, which must never see a fill.
void link_pools(run_plan& plan, world_plan& target, base::rng& chance) {
  const auto& from = market_of(plan.world);
  const auto& to = market_of(target);
  auto& rules = plan.world.pool->rules;
  rules.cover = conf::pool_cover::none;
  rules.cover_instrument.clear();
  rules.hedges = {{std::string{from.instrument}, std::string{target_pool}, std::string{to.instrument},
                   size_between(from, to, one_of(chance, std::array<std::int64_t, 4>{100, 100, 50, 337}))}};
  if (chance.chance(1, 4))
    rules.hedges.front().order_max = to.amount_of(base::numeric::whole(30));
  if (!from.hedge_instrument.empty())
    target.pool->rules.hedges = {{std::string{to.instrument}, std::string{pool_name},
                                  std::string{from.hedge_instrument}, size_between(to, from, 100)}};
  auto exchange = node_config_of(target, target.nodes.front()).exchanges.front();
  exchange.url.port = target_port;
  exchange.connections.back().name = target_pool;
  plan.world.more_exchanges = {std::move(exchange)};
}

/// Another coin, a wrong size, limits, a small largest order, and data that comes late.
void add_checks(run_plan& plan, hedge_plan& hedging) {
  auto chance = stream(plan.seed, "hedge checks");
  auto& target = hedging.target;
  const auto& to = market_of(target);
  auto& rule = plan.world.pool->rules.hedges.front();
  const auto times = [](base::numeric value, std::int64_t factor) {
    return base::numeric::from_units(value.units() * factor);
  };
  hedging.is_size_wrong = chance.chance(1, 6);
  const bool is_in_ether =
      to.units_per_coin != 0 && !to.hedge_instrument.empty() && chance.chance(hedging.is_size_wrong ? 2 : 1, 3);
  // Ether costs a twentieth, and a contract of OKX holds ten times as much of it.
  const std::int64_t factor = !is_in_ether ? 1 : target.venue == conf::venue::okx ? 2 : 20;
  if (is_in_ether)
    rule.to_instrument = to.hedge_instrument;
  rule.size.times = times(rule.size.times, factor * (hedging.is_size_wrong ? 1'000 : 1));
  rule.order_max = times(rule.order_max, factor);
  if (chance.chance(1, 3)) {
    const auto amount = to.amount_of(base::numeric::whole(30));
    const auto pick = chance.between(0, 3);
    hedging.limits = {pick == 0 ? times(amount, factor) : base::numeric{},
                      pick == 1 ? to.value_of(amount, price_at(true, 0)) : base::numeric{},
                      base::numeric::whole(chance.chance(1, 3) ? 2 : 0),
                      pick >= 2 ? times(amount, factor) : base::numeric{}};
  }
  if (target.venue != conf::venue::deribit && chance.chance(1, 4))
    target.exchange_settings.insert(1, to.units_per_coin == 1 && !is_in_ether ? R"("market_lots_max":2,)"
                                                                              : R"("market_lots_max":30,)");
  if (chance.chance(1, 4))
    hedging.marks_after = 1ms * chance.between(5'000, 20'000);
  if (chance.chance(1, 6))
    hedging.late_list = draw_late_list(chance, target.venue);
}

/// A step without a kind is an ordinary fault.
std::pair<std::optional<hedge_step_kind>, fault_order> draw_hedge_trouble(base::rng& chance, const world_plan& target) {
  const auto& venue = simulated(target.venue);
  const auto lasts = 1ms * (chance.chance(1, 4) ? chance.between(3'000, 15'000) : chance.between(20, 1'500));
  switch (chance.between(0, 9)) {
  case 0:
  case 1:
  case 2:
    return {
        hedge_step_kind::executor_fault,
        {one_of(chance, std::array{"kill_node", "kill_node", "freeze_node", "stop_node", "net_cut"}), "", {}, lasts}};
  case 3:
    return {std::nullopt,
            {"kill_actor",
             "**/" + std::string{target_pool} + "-1/" + one_of(chance, std::array{"order_gate", "exchange_client"})}};
  case 4:
    return {hedge_step_kind::halt, {"", "", {}, lasts}};
  case 5:
    return {hedge_step_kind::target_fault,
            {std::string{venue.late_execution}, "", {{"ms", std::to_string(chance.between(50, 4'000))}}, lasts}};
  case 6:
    return {chance.chance(1, 2) ? hedge_step_kind::change_order_max : hedge_step_kind::target_fault,
            {"exchange_reject_next", "", {}, lasts}};
  default:
    break;
  }
  const auto drawn = one_of(chance, venue.pool_faults);
  fault_order fault{std::string{drawn.type}, "", {}, lasts};
  if (!drawn.param.empty())
    fault.params.emplace(drawn.param, drawn.value);
  return {hedge_step_kind::target_fault, std::move(fault)};
}

/// Most trouble comes while the hedge of a fill is on its way.
void add_fills(run_plan& plan, hedge_plan& hedging, base::rng& chance) {
  for (int fills = 0; fills < 12; ++fills) {
    auto at = 1us * chance.between(300'000, plan.size.span / 1us);
    plan.faults.push_back({at, {"others_fill", "", {{"amount", chance.chance(1, 2) ? "10" : "30"}}}});
    if (!chance.chance(1, 4))
      continue;
    auto [kind, fault] = draw_hedge_trouble(chance, hedging.target);
    if (kind != hedge_step_kind::target_fault)
      at += 1us * chance.between(0, one_of(chance, std::array{20'000, 100'000, 900'000}));
    if (const auto* known = find_fault_kind(fault.type); known != nullptr && known->course == course_of::once)
      fault.lasts = {};
    if (kind)
      hedging.steps.push_back({at, *kind, std::move(fault)});
    else
      plan.faults.push_back({at, std::move(fault)});
  }
}

/// Each actor that carries a hedge is struck at some step between a fill and the end of its hedge order.
void add_actor_faults(run_plan& plan) {
  auto chance = stream(plan.seed, "hedge actors");
  const auto target = "**/" + std::string{target_pool} + "-1/";
  const std::array<std::string, 6> actors{"**/keeper",
                                          "**/controller",
                                          "**/" + pool_connection(0) + "/order_gate",
                                          "services/trading/order_dispatcher",
                                          target + "order_gate",
                                          target + "exchange_client"};
  for (const auto faults = plan.faults; const auto& fill : faults) {
    if (fill.what.type != "others_fill" || !chance.chance(1, 12))
      continue;
    const auto at = fill.at + 1us * chance.between(0, one_of(chance, std::array{2'000, 20'000, 200'000}));
    if (chance.chance(1, 2))
      plan.faults.push_back({at, {"kill_actor", one_of(chance, actors)}});
    else
      plan.faults.push_back({at, {"freeze_actor", one_of(chance, actors), {}, 1ms * chance.between(100, 7'000)}});
  }
}

} // namespace

run_plan draw_hedge_plan(std::uint64_t seed, std::optional<conf::venue> from, std::optional<conf::venue> to) {
  auto chance = stream(seed, "hedges");
  const auto source = from ? *from : venue_but(chance, to);
  auto plan = draw_pool_plan(seed, source);
  plan.mood = pool_mood::storm; // the faults that are added here keep to no milder one
  plan.takes_rare_branches = true;
  plan.world.proxies.reset();
  plan.trading = {};
  plan.pushes.clear();
  std::erase_if(plan.faults, [](const planned_fault& each) { return each.what.lasts >= 1min; });
  hedge_plan hedging{draw_target(plan.world, to ? *to : venue_but(chance, source), chance)};
  link_pools(plan, hedging.target, chance);
  add_fills(plan, hedging, chance);
  add_checks(plan, hedging);
  add_actor_faults(plan);
  plan.hedging = std::move(hedging);
  return plan;
}

} // namespace cafnode::chaos
