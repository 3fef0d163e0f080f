#include "chaos/plan/run_plan.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/link_faults.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "conf/hedge_keys.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr std::chrono::milliseconds settling{2000}; // of a node, before most users come

life_size draw_size(std::uint64_t seed, life_size usual) {
  const auto pick = stream(seed, "size").between(1, 100);
  if (pick <= 16)
    return {usual.nodes, usual.connections, usual.operations / 3, usual.faults / 3, usual.span / 3, usual.venue};
  if (pick <= 18)
    return {usual.nodes, usual.connections, usual.operations * 2, usual.faults * 2, usual.span * 6, usual.venue};
  return usual;
}

/// Anybody may be first, those of high rank always are, or whoever was ready first.
base::order_policy draw_order(base::rng& chance) {
  constexpr std::array policies{base::order_policy::uniform, base::order_policy::priorities,
                                base::order_policy::first_come};
  return policies[static_cast<std::size_t>(chance.between(0, policies.size() - 1))];
}

node_plan draw_node(std::uint64_t seed, std::size_t index) {
  auto chance = stream(seed, "node", index);
  node_plan node;
  node.name = fmt::format("node-{}", index + 1);
  node.region = index % region_names.size();
  node.seed = chance.next();
  node.order = draw_order(chance);
  node.messages_per_turn = chance.chance(1, 3) ? 1 : 300;
  node.drift_ppm = chance.between(-100, 100);
  node.ahead = std::chrono::microseconds{chance.between(-50'000, 50'000)};
  return node;
}

/// What accounts may ask for: in most lives enough for all that users want, in one of eight the lowest tier.
std::int64_t draw_tier(const life_size& size, std::size_t accounts, base::rng& chance) {
  const auto seconds = std::max<std::int64_t>((size.span - settling / 2).count() / 1000, 1);
  const auto wanted = static_cast<std::int64_t>(size.operations / accounts) / seconds;
  const auto lowest = simulated(size.venue).lowest_tier;
  return chance.chance(1, 8) ? lowest : std::max(lowest, 2 * wanted);
}

void draw_exchange(world_plan& world, std::uint64_t seed, const life_size& size, std::size_t accounts,
                   base::rng& chance) {
  world.orders_per_second = draw_tier(size, accounts, chance);
  if (world.venue == conf::venue::okx && stream(seed, "low rate").chance(1, 32)) // no burst spends its lowest tier
    world.orders_per_second = 10;
  world.orders_burst = 4 * world.orders_per_second;
  constexpr std::array rules{self_trade_rule::reject_taker, self_trade_rule::allow, self_trade_rule::cancel_maker};
  world.self_trades = rules[static_cast<std::size_t>(chance.between(0, rules.size() - 1))];
  simulated(world.venue).draw_settings(world, accounts, chance);
  add_rare_paths(world, seed);
}

/// In one life of four, connections trade a spread or a linear future too.
traded_kind draw_traded(std::uint64_t seed, std::size_t connection) {
  constexpr std::array kinds{traded_kind::inverse, traded_kind::linear, traded_kind::spread, traded_kind::spread};
  if (!stream(seed, "instruments").chance(1, 4))
    return traded_kind::inverse;
  return kinds[static_cast<std::size_t>(stream(seed, "instrument", connection).between(0, kinds.size() - 1))];
}

/// Another fault around a ban excuses a node that has not heard of it.
void keep_ban_alone(std::vector<planned_fault>& faults) {
  const auto ban = std::ranges::find(faults, "exchange_ban", [](const planned_fault& each) { return each.what.type; });
  if (ban != faults.end())
    std::erase_if(faults, [known_at = ban->at + 3900ms](const planned_fault& each) {
      return each.at < known_at && each.what.type != "exchange_ban" && each.what.type != "cut_link";
    });
}

world_plan draw_world(std::uint64_t seed, const life_size& size) {
  auto whole = stream(seed, "life");
  world_plan world;
  world.venue = size.venue;
  world.exchange_seed = whole.next();
  world.order_seed = whole.next();
  world.order = draw_order(whole);
  world.travel_least = std::chrono::microseconds{whole.between(50, 500)};
  world.travel_most = world.travel_least + std::chrono::microseconds{whole.between(0, 20'000)};
  for (std::size_t i = 0; i < size.nodes; ++i)
    world.nodes.push_back(draw_node(seed, i));
  auto topology = stream(seed, "topology");
  const auto accounts = topology.between(1, 4); // of each node: nodes do not share an account's limits yet
  for (std::size_t i = 0; i < size.connections; ++i) {
    const auto drawn = static_cast<std::size_t>(topology.between(0, accounts - 1));
    world.nodes[i % size.nodes].connections.push_back(
        {connection_name(i),
         drawn * size.nodes + i % size.nodes,
         {},
         simulated(size.venue).has_spreads ? draw_traded(seed, i) : traded_kind::inverse});
  }
  draw_exchange(world, seed, size, static_cast<std::size_t>(accounts) * size.nodes, whole);
  return world;
}

} // namespace

std::string connection_name(std::size_t index) {
  return fmt::format("c{}", index);
}

run_plan plan_of(std::uint64_t seed, const life_size& size) {
  run_plan plan;
  plan.seed = seed;
  plan.size = draw_size(seed, size);
  plan.size.connections = std::max(size.connections, size.nodes); // a node without any is none
  plan.world = draw_world(seed, plan.size);
  const flow_frame frame{plan.size.operations, std::min(settling, plan.size.span / 3), plan.size.span};
  plan.operations = draw_operations(seed, frame, plan.world);
  if (!plan.world.is_exclusive)
    plan.others = draw_others(seed, frame, plan.world);
  // Nobody could say whether an order of others was touched or met.
  if (!plan.others.empty() && plan.world.self_trades == self_trade_rule::cancel_maker)
    plan.world.self_trades = self_trade_rule::allow;
  plan.faults = draw_faults(seed, plan.size.faults, plan.size.span, plan.world, plan.operations);
  plan.lasting = draw_lasting_fault(seed, plan.world);
  if (size.nodes > 1)
    draw_cluster(plan);
  else
    add_rollback(plan.faults, seed, plan.size.span);
  if (stream(seed, "lone ban").chance(1, 2))
    keep_ban_alone(plan.faults);
  if (size.faults > 0)
    add_sanctions(plan);
  return plan;
}

void add_sanctions(run_plan& plan) {
  auto chance = stream(plan.seed, "sanctions");
  const auto some_time = [&] { return plan.size.span - 1ms * chance.between(0, plan.size.span.count() * 2 / 3); };
  if (chance.chance(1, 8))
    plan.faults.push_back({some_time(), {"exchange_liquidate", {}, {{"how", chance.chance(1, 4) ? "adl" : "full"}}}});
  const auto status = venues::find_venue(conf::word_of(plan.world.venue))->address.region_status;
  const bool has_ban =
      std::ranges::any_of(plan.faults, [](const auto& each) { return each.what.type == "exchange_ban"; });
  if (chance.chance(1, 16) && status != 0 && !has_ban && !has_proxies(plan.seed)) {
    const auto at = some_time();
    plan.faults.push_back(
        {at, {"exchange_ban", {}, {{"status", std::to_string(status)}}, 1ms * chance.between(1'000, 6'000)}});
    plan.faults.push_back({at + 10ms, {"cut_link", connections_of(plan.world).front().name}});
    plan.lifts_bans = true;
  }
  std::ranges::stable_sort(plan.faults, {}, &planned_fault::at);
}

void add_proxies(run_plan& plan) {
  proxy_needs needs{plan.world.nodes.size(), plan.world.nodes.front().connections.size()};
  for (const auto& each : plan.operations)
    needs.requests.push_back(each.at);
  needs.address_load = simulated(plan.world.venue).address_load;
  plan.world.proxies = draw_proxies(plan.seed, needs);
}

std::string to_text(const run_plan& plan) {
  const auto& world = plan.world;
  auto text = fmt::format("seed {}: {} nodes, {} connections, {} operations and {} of others, {} faults, {} ms; "
                          "travel {} to {} us; {} orders a second; {}\n",
                          plan.seed, plan.size.nodes, plan.size.connections, plan.operations.size(), plan.others.size(),
                          plan.faults.size(), plan.size.span.count(), world.travel_least.count(),
                          world.travel_most.count(), world.orders_per_second, world.exchange_settings);
  if (world.venue != conf::venue::deribit)
    text += fmt::format("  {}: market {} ({}), query lag {} ms\n", conf::word_of(world.venue), world.market,
                        market_of(world).instrument, world.query_lag.count());
  if (world.cluster)
    text += fmt::format("  distances: {}\n", distance_words[static_cast<std::size_t>(world.cluster->apart)]);
  if (const auto& pool = world.pool)
    text += fmt::format("  pool: {}, {}, after a loss {}, cover {}; {} strategies, {} pushes\n",
                        conf::word_of(pool->rules.durability), conf::word_of(pool->rules.strategy),
                        conf::word_of(pool->rules.after_loss), conf::word_of(pool->rules.cover),
                        plan.trading.strategies.size(), plan.pushes.size());
  if (plan.hedging)
    text += fmt::format("  hedged on {}: {}; {}\n", conf::word_of(plan.hedging->target.venue),
                        conf::write_hedges(world.pool->rules.hedges), plan.hedging->target.exchange_settings);
  if (world.proxies)
    text += to_text(*world.proxies);
  if (plan.late_list)
    text += fmt::format("  at the start  {}\n", to_text(*plan.late_list));
  for (const auto& fault : plan.faults)
    text += fmt::format("  {:>9} us  {}\n", fault.at.count(), to_text(fault.what));
  if (plan.lasting)
    text += fmt::format("  at the end    {}\n", to_text(*plan.lasting));
  return text;
}

void add_rare_paths(world_plan& world, std::uint64_t seed) {
  if (seed < 7'970'000 || seed >= 7'990'000)
    return;
  world.orders_by_rest = world.venue == conf::venue::bybit || world.venue == conf::venue::okx;
  if (world.venue != conf::venue::binance)
    return;
  world.edits_max = seed % 2 == 0 ? 1 : 2;
  world.exchange_settings.insert(1, fmt::format(R"("edits_max":{},)", world.edits_max));
}

} // namespace cafnode::chaos
