#include "chaos/run/pool_plan.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/direct_plan.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

template<class List>
auto any_of(base::rng& chance, const List& all) {
  return all[static_cast<std::size_t>(chance.between(0, std::ssize(all) - 1))];
}

void add_fault(run_plan& plan, std::chrono::microseconds at, fault_order what) {
  if (find_fault_kind(what.type)->course == course_of::once)
    what.lasts = {};
  plan.faults.push_back({at, std::move(what)});
}

conf::pool_config draw_rules(base::rng& chance) {
  using enum conf::pool_durability;
  conf::pool_config rules;
  rules.durability = any_of(chance, std::array{direct, direct, quorum, quorum, quorum, global});
  rules.balance = static_cast<conf::pool_balance>(chance.between(0, 2));
  rules.strategy = rules.durability != direct && chance.chance(1, 4) ? conf::pool_strategy::distribute : rules.strategy;
  rules.part_lots = 5;
  rules.when_unavailable = chance.chance(1, 4) ? conf::pool_wait::refuse : conf::pool_wait::hold;
  rules.cover = static_cast<conf::pool_cover>(std::max<std::int64_t>(0, chance.between(-2, 2)));

  return rules;
}

world_plan draw_world(base::rng& chance, pool_mood mood) {
  world_plan world{chance.next(), chance.next()};
  world.travel_most = any_of(chance, std::array{500us, 5'000us, 20'000us});
  if (chance.chance(2, 3)) { // else credits run out in a takeover
    world.orders_per_second = 30;
    world.orders_burst = 50;
  }
  const std::size_t nodes = chance.chance(1, 8) ? 5 : 3,
                    regions = mood != pool_mood::storm || chance.chance(1, 2) ? 3 : 2;
  for (std::size_t place = 0; place < nodes; ++place) {
    auto& node = world.nodes.emplace_back();
    node.name = fmt::format("node-{}", place + 1);
    node.region = place % regions;
    node.seed = chance.next() >> 1U;
    node.drift_ppm = chance.between(-500, 500);
    node.ahead = chance.chance(1, 4) ? 1ms * chance.between(-20'000, 20'000) : 0ms;
    node.messages_per_turn = any_of(chance, std::array<std::size_t, 3>{1, 5, 300});
  }
  const bool is_fine = chance.chance(1, 32); // with the heartbeats of real nodes, which cost ten times the rest
  world.cluster = {chance.chance(1, 3) ? distances::continents : distances::metro, chance.next(), is_fine};
  world.pool = {static_cast<std::uint32_t>(chance.between(2, 4)), draw_rules(chance), is_fine ? 50ms : 450ms};
  return world;
}

fault_order order_of(const drawn_kind& drawn, std::chrono::milliseconds lasts) {
  fault_order order{std::string{drawn.type}, "", {}, lasts};
  if (!drawn.param.empty())
    order.params.emplace(drawn.param, drawn.value);
  return order;
}

bool has_strategies(std::uint64_t seed) {
  return seed % 8 >= 6 || (seed >= strategy_seeds_from && seed < push_seeds_from);
}

bool is_halt_run(std::uint64_t seed) {
  return seed >= halt_seeds_from && seed < push_seeds_from;
}

bool is_direct_run(std::uint64_t seed) {
  return seed < direct_seeds_from ? has_strategies(seed) && stream(seed, "is direct run").chance(1, 8)
                                  : seed < halt_seeds_from;
}

/// Hedges and the limits of strategies need the first market.
void draw_venue(run_plan& plan, conf::venue venue) {
  auto chance = stream(plan.seed, "venue");
  auto& world = plan.world;
  auto& rules = world.pool->rules;
  world.venue = venue;
  world.orders_per_second = std::max(world.orders_per_second, simulated(venue).lowest_tier);
  simulated(venue).draw_settings(world, 1, chance);
  add_rare_paths(world, plan.seed);
  if (plan.mood != pool_mood::storm) // their bounds allow for no renewal
    world.socket_age = {};
  if (rules.cover != conf::pool_cover::none || has_strategies(plan.seed))
    world.market = 0;
  if (rules.cover == conf::pool_cover::each_fill)
    rules.cover_instrument = market_of(world).hedge_instrument;
}

/// Of the exchange: none by which it refuses for good what is placed again.
fault_order draw_trouble(base::rng& chance, const world_plan& world) {
  const auto& venue = simulated(world.venue);
  const auto node = any_of(chance, node_names(world));
  const auto connection = any_of(chance, connections_of(world)).name;
  const auto whom =
      any_of(chance, std::array<std::string, 5>{node, node, "master", "hedge",
                                                std::string{region_names[any_of(chance, world.nodes).region]}});
  const auto lasts = 1ms * (chance.chance(1, 4) ? chance.between(3'000, 7'000) : chance.between(20, 1'500));
  switch (chance.between(0, 11)) {
  case 0:
  case 1:
  case 2:
    return {
        any_of(chance, std::array{"kill_node", "kill_node", "kill_node", "freeze_node", "freeze_node", "stop_node"}),
        whom,
        {},
        lasts};
  case 3:
  case 4:
    return {
        "net_cut", any_of(chance, std::array{node, node, node + ">" + any_of(chance, node_names(world))}), {}, lasts};
  case 5:
    return {any_of(chance, std::array{"net_delay", "net_loss", "net_half_open", "net_reset", "net_no_udp", "net_narrow",
                                      "kill_agent", "disk_full", "refuse_dials", "drain_node"}),
            node,
            {},
            lasts};
  case 6:
    return {any_of(chance, std::array{"kill_actor", "crash_actor", "freeze_actor"}),
            "**/" +
                any_of(chance, std::array<std::string, 5>{connection + "/order_gate", connection + "/exchange_client",
                                                          connection + "/heartbeat_manager", connection, "keeper"}),
            {},
            lasts};
  case 7:
    return {any_of(chance, std::array{"cut_link", "hold_link"}), connection, {}, lasts};
  case 8:
    return {"move_connection", connection};
  case 9:
    return any_of(
        chance,
        std::array<fault_order, 4>{
            {{std::string{venue.late_execution}, "", {{"ms", std::to_string(chance.between(50, 4'000))}}, lasts},
             {std::string{venue.late_cancel}, "", {{"ms", std::to_string(chance.between(50, 2'000))}}, lasts},
             {"step_clock", node, {{"by", "30s"}}, lasts},
             {"others_cancel", ""}}});
  default:
    return order_of(any_of(chance, venue.pool_faults), lasts);
  }
}

/// Every other one comes while the one before it is being mended, and most just after a request.
void draw_storm(base::rng& chance, run_plan& plan) {
  std::chrono::microseconds at{};
  for (auto left = chance.between(2, 7); left > 0; --left) {
    const auto soon = 1us * chance.between(0, any_of(chance, std::array{5'000, 50'000, 600'000}));
    at = std::min<std::chrono::microseconds>(
        plan.size.span, soon + (at != 0us && chance.chance(1, 2) ? at : any_of(chance, plan.operations).at));
    add_fault(plan, at, draw_trouble(chance, plan.world));
  }
  if (chance.chance(2, 3))
    return;
  // A node goes on trading while nothing of it gets into the log, and takes that to its grave.
  const auto node = any_of(chance, node_names(plan.world));
  const auto alone = 1ms * chance.between(100, 1'500);
  at = 1ms * chance.between(1'000, 3'000);
  add_fault(plan, at, fault_order{"net_cut", node, {}, alone + 100ms});
  add_fault(plan, at + alone, fault_order{"kill_node", node, {}, 500ms});
}

/// Users edit much while one way between two nodes is slower than they are patient, and nothing else is wrong.
void hold_up_edits(base::rng& chance, run_plan& plan) {
  plan.faults.clear();
  plan.world.orders_per_second = 30;
  plan.world.orders_burst = 50;
  const auto names = node_names(plan.world);
  const auto from = static_cast<std::size_t>(chance.between(0, std::ssize(names) - 1));
  const auto way = names[from] + ">" + names[(from + names.size() - 1) % names.size()];
  add_fault(plan, 500ms,
            fault_order{"net_delay", way, {{"ms", std::to_string(chance.between(400, 1'200))}}, plan.size.span});
  const auto amount = plan.operations.front().amount;
  for (std::size_t each = 0; each < 12; ++each)
    plan.operations.push_back({0us, user_act::place, each % plan.world.pool->count, 0, true, 100, amount});
  for (std::size_t each = 0; each < 16; ++each)
    plan.operations.push_back(
        {1ms * chance.between(2'000, plan.size.span.count()), user_act::edit, 0, each, true, 0, {}});
}

/// The pool is halted at that time, and has no other rule.
void halt_pool(run_plan& plan, std::chrono::milliseconds at, std::size_t node) {
  auto& trading = plan.trading;
  const auto scope = "pool:" + std::string{pool_name};
  std::erase_if(trading.setup, [&scope](const rule_change& each) { return each.scope == scope; });
  trading.changes = {{.kind = change_kind::halt, .scope = scope, .at = at, .node = node}};
  trading.restricts_users = true;
}

/// Nothing is wrong but cuts between nodes. Either a node is cut off just before it is asked to resume, and comes back
/// after the next halt; or no node reaches another for longer than any strategy's lease.
void cut_off_rules(base::rng& chance, run_plan& plan) {
  plan.faults.clear();
  plan.world.orders_per_second = plan.world.orders_burst = ample_rate;
  const auto names = node_names(plan.world);
  if (chance.chance(1, 2)) {
    const auto node = static_cast<std::size_t>(chance.between(0, std::ssize(names) - 1));
    const auto at = 1ms * chance.between(700, 1'500);
    add_fault(plan, at, fault_order{"net_cut", names[node], {}, 1ms * chance.between(3'000, 5'000)});
    return cross_changes(chance, node, at + 1ms * chance.between(0, 200), plan.trading);
  }
  const auto at = 1ms * chance.between(1'500, 4'000);
  for (const auto& each : names)
    add_fault(plan, at, fault_order{"net_cut", each, {}, 11s});
  if (chance.chance(1, 2))
    halt_pool(plan, at + 1ms * chance.between(200, 3'000), 0);
}

/// Storms get losses after the rules have changed, and a restart that finds fills in its checkpoint. Half of the
/// runs have all the credits that they can use; the others keep their rate limits, often the default ones.
void add_strategies(run_plan& plan) {
  auto chance = stream(plan.seed, "strategy faults");
  auto& world = plan.world;
  const bool is_storm = plan.mood == pool_mood::storm;
  plan.trading =
      draw_strategies(plan.seed, {world.nodes.size(), is_storm, world.pool->rules.cover == conf::pool_cover::on_loss});
  scale_to(market_of(world), plan.trading);
  draw_early_clients(plan);
  if (stream(plan.seed, "direct").chance(1, 3))
    make_direct(plan);
  world.pool->log_scale = 5; // or a checkpoint with the stream has so many pieces that the next is due at once
  if (chance.chance(1, 2))
    world.orders_per_second = world.orders_burst = ample_rate;
  if (is_storm && chance.chance(1, 2))
    add_fault(plan, 1ms * chance.between(3'000, 7'000), fault_order{"cut_link", ""});
  if (is_storm && chance.chance(1, 2))
    add_fault(plan, 1ms * chance.between(2'500, 5'000),
              fault_order{"kill_node", any_of(chance, node_names(world)), {}, 200ms});
  if (is_storm && chance.chance(1, 5))
    cut_off_rules(chance, plan);
}

/// Some come at once. In a storm a node is lost or cut off before a push, or in the middle of it.
void add_pushes(run_plan& plan) {
  auto chance = stream(plan.seed, "pushes");
  const auto names = node_names(plan.world);
  std::chrono::microseconds at{};
  for (auto left = chance.between(1, 4); left > 0; --left) {
    at = at != 0us && chance.chance(1, 3) ? at + 1us * chance.between(0, 2'000)
                                          : 1ms * chance.between(1, plan.size.span.count());
    const auto last =
        plan.mood == pool_mood::one_loss ? push_kind::limits : push_kind::unhealthy; // the bound is for a pool at rest
    plan.pushes.push_back({at, static_cast<std::size_t>(chance.between(0, std::ssize(names) - 1)),
                           static_cast<push_kind>(chance.between(0, static_cast<std::int64_t>(last)))});
    if (plan.mood != pool_mood::storm || chance.chance(1, 3))
      continue;
    const auto soon = 1us * chance.between(0, any_of(chance, std::array{3'000, 30'000, 1'500'000}));
    const bool is_cut = chance.chance(1, 4);
    add_fault(plan, chance.chance(1, 4) ? at - std::min(at, soon) : at + soon,
              fault_order{is_cut ? "net_cut"
                                 : any_of(chance, std::array{"kill_node", "kill_node", "freeze_node", "stop_node"}),
                          !is_cut && chance.chance(1, 2) ? "master" : any_of(chance, names),
                          {},
                          1ms * chance.between(100, 6'000)});
  }
}

/// A dead-man switch of the account fires only when no node has reached the exchange for a while.
void add_blackout(run_plan& plan) {
  auto chance = stream(plan.seed, "blackout");
  const auto at = 1ms * chance.between(1'000, plan.size.span.count());
  if (const auto timer = plan.world.cancel_after; timer != 0ms) { // a timer also fires when only REST is away
    if (chance.chance(1, 2))
      return;
    const auto* type = chance.chance(1, 2) ? "refuse_dials" : "exchange_http_error";
    const auto lasts = timer * chance.between(60, 120) / 100;
    const bool keeps_sockets = chance.chance(1, 2);
    // On OKX some last until the pool must have said that it can send no order, and end before its connections give up.
    const bool is_long = keeps_sockets && plan.world.venue == conf::venue::okx && lasts < timer * 8 / 10;
    add_fault(plan, at, fault_order{type, "", {}, is_long ? lasts + timer : lasts});
    if (keeps_sockets)
      return;
  } else {
    add_fault(plan, at, fault_order{"refuse_dials", "", {}, 1ms * chance.between(2'500, 4'000)});
  }
  add_fault(plan, at + 1ms, fault_order{"cut_link", ""});
}

/// A disk has been filling for half a minute, so that the node is evacuated in the middle of the storm.
void add_filling_disk(run_plan& plan) {
  constexpr auto lead = 31s;
  auto chance = stream(plan.seed, "filling disk");
  for (auto& each : plan.operations)
    each.at += lead;
  for (auto& each : plan.faults)
    each.at += lead;
  plan.size.span += lead;
  plan.world.pool->rules.predict = conf::pool_predict::act;
  const auto full_after = fmt::format("{}s", chance.between(37, 42));
  add_fault(plan, 0us,
            fault_order{"disk_fills", any_of(chance, node_names(plan.world)), {{"full_after", full_after}}, 40s});
}

/// In half of the runs the account has fewer sessions than the nodes would like. Storms also strike the spares.
void add_spares(run_plan& plan) {
  auto chance = stream(plan.seed, "spares");
  auto& pool = *plan.world.pool;
  pool.rules.spares = static_cast<std::uint32_t>(chance.between(1, 2));
  if (plan.pushes.empty() && chance.chance(1, 2))
    pool.rules.sessions_max = pool.count + static_cast<std::uint32_t>(chance.between(2, 3));
  if (plan.mood != pool_mood::storm)
    return;
  const auto spare = fmt::format("{}-spare-1", pool_name);
  const auto lasts = 1ms * chance.between(100, 5'000);
  const std::array<fault_order, 4> strikes{{{"hold_link", spare, {}, lasts},
                                            {"cut_link", spare},
                                            {"crash_actor", "**/" + spare + "/exchange_client"},
                                            {"freeze_actor", "**/" + spare + "/exchange_client", {}, lasts}}};
  const auto at = 1ms * chance.between(0, plan.size.span.count());
  add_fault(plan, at, any_of(chance, strikes));
  add_fault(plan, at + 1us * chance.between(0, 100'000),
            fault_order{"kill_node", any_of(chance, node_names(plan.world)), {}, 500ms});
}

/// Only storms get faults of proxies and tight budgets: the other moods have time bounds that assume neither.
void add_pool_proxies(run_plan& plan) {
  proxy_needs needs{plan.world.nodes.size(), plan.world.pool->count + plan.pushes.size(),
                    plan.mood != pool_mood::storm};
  for (const auto& each : plan.operations)
    needs.requests.push_back(each.at);
  needs.address_load = simulated(plan.world.venue).address_load;
  plan.world.proxies = draw_proxies(plan.seed, needs);
}

/// The exchange turns the nodes away: it refuses a login, or bans their address until an operator lifts that.
void add_refusals(run_plan& plan) {
  auto chance = stream(plan.seed, "refusals");
  const auto at = plan.size.span - 1ms * chance.between(0, 3'000);
  const auto connection = any_of(chance, connections_of(plan.world)).name;
  const auto lasts = 1ms * chance.between(500, 6'000);
  const auto pick = chance.between(1, 32);
  if (pick == 1) {
    add_fault(plan, at, {"exchange_refuse_auth", {}, {}, lasts / 4});
  } else if (pick == 2 && venues::find_venue(conf::word_of(plan.world.venue))->address.ban_status != 0 &&
             !has_proxies(plan.seed)) {
    add_fault(plan, at, {"exchange_ban", {}, {}, lasts});
    plan.lifts_bans = true;
  } else {
    return;
  }
  add_fault(plan, at + 10ms, {"cut_link", connection});
}

/// The open orders cannot be listed for longer than a cancel may take, so no connection that breaks becomes live.
void add_list_outage(run_plan& plan) {
  auto chance = stream(plan.seed, "list outage");
  const auto venue = plan.world.venue;
  if (venue == conf::venue::deribit || has_proxies(plan.seed) || !chance.chance(1, 24))
    return;
  const auto* path = venue == conf::venue::bybit ? "/v5/order/realtime"
                     : venue == conf::venue::okx ? "/api/v5/trade/orders-pending"
                                                 : "/fapi/v1/openOrders";
  const auto at = 1ms * chance.between(1'000, 3'000);
  add_fault(plan, at, {"exchange_http_error", {}, {{"path", path}}, 25s});
  add_fault(plan, at + 10ms, {"cut_link", ""});
}

/// Queries fall far behind just as an order loses its answer and its updates. Its node may be lost too.
void add_lag(run_plan& plan) {
  auto chance = stream(plan.seed, "long lag");
  if (!chance.chance(1, 12))
    return;
  const auto at = any_of(chance, plan.operations).at;
  const auto lag = std::to_string(chance.between(8'000, 30'000));
  add_fault(plan, at, {"exchange_query_lag", {}, {{"ms", lag}}, 1ms * chance.between(10'000, 30'000)});
  for (const auto* type : {"exchange_drop_acks", "exchange_lose_events"})
    add_fault(plan, at, {type, {}, {}, 1ms * chance.between(300, 1'000)});
  if (chance.chance(1, 2))
    add_fault(plan, at + 300ms, {"kill_node", any_of(chance, node_names(plan.world)), {}, 2s});
}

/// One more fault outlasts the stated bound of a cancel, and users cancel under it: a socket is held, a gate is stuck,
/// or one node is left.
void add_long_outage(run_plan& plan) {
  constexpr auto lasts = 18s;
  auto chance = stream(plan.seed, "long outage");
  const auto is_cut = [](const planned_fault& each) { return each.what.type == "net_cut"; };
  if (has_proxies(plan.seed) || !plan.pushes.empty() || std::ranges::all_of(plan.faults, is_cut) ||
      !chance.chance(1, 12))
    return;
  const auto at = plan.size.span - 1ms * chance.between(500, 1'500);
  const auto connection = any_of(chance, connections_of(plan.world)).name;
  const auto survivor = any_of(chance, node_names(plan.world));
  const auto pick = chance.between(0, 2);
  if (pick == 0)
    add_fault(plan, at, {"hold_link", connection, {}, lasts});
  if (pick == 1)
    add_fault(plan, at, {"freeze_actor", "**/" + connection + "/order_gate", {}, lasts});
  for (const auto& each : node_names(plan.world))
    if (pick == 2 && each != survivor)
      add_fault(plan, at, {"kill_node", each, {}, lasts});
  for (std::size_t each = 0; each < 6; ++each)
    plan.operations.push_back({at + 1ms * chance.between(0, 500), user_act::cancel, 0, each, true, 0, {}});
}

/// Other people begin when the pool's users do. One run in eight stays quiet long enough for the rules that allow a
/// node half a minute, and has processes that write to each other; for all, that would cost several times as much.
void add_others_and_quiet(run_plan& plan) {
  if (!plan.world.is_exclusive)
    plan.others = draw_others(plan.seed, {0, 0ms, plan.size.span}, plan.world);
  plan.world.cluster->writes_letters = stream(plan.seed, "quiet").chance(1, 8);
  if (!plan.world.cluster->writes_letters)
    plan.quiet = {};
}

/// What only some seeds have.
/// Users place so many resting orders from `from` on, one every 100 ms.
void add_quotes(run_plan& plan, std::chrono::milliseconds from, std::size_t count) {
  const auto amount = plan.operations.front().amount;
  for (std::size_t each = 0; each < count; ++each)
    plan.operations.push_back(
        {from + 100ms * each, user_act::place, each % plan.world.pool->count, 0, true, 100, amount});
}

/// The first strategy does so at the home, and does nothing else.
void add_quotes_at_home(run_plan& plan, std::chrono::milliseconds from, std::size_t count) {
  auto& trading = plan.trading;
  auto& quoter = trading.strategies.front();
  quoter.is_early = quoter.seeks_home = true;
  quoter.timeout = 5s;
  std::erase_if(trading.steps, [](const strategy_step& each) { return each.strategy == 0; });
  const auto amount = market_of(plan.world).amount_of(base::numeric::whole(10));
  trading.steps.push_back({300ms, 0, strategy_act::place, 0, true, amount}); // its first order begins the key's block
  for (std::size_t each = 0; each < count; ++each)
    trading.steps.push_back({from + 100ms * each, 0, strategy_act::place, 0, true, amount});
}

/// Storms meet these moments too seldom, or hide them behind other faults.
void make_halt_run(run_plan& plan) {
  auto chance = stream(plan.seed, "halt");
  auto& world = plan.world;
  const auto names = node_names(world);
  const auto node = static_cast<std::size_t>(chance.between(0, std::ssize(names) - 1));
  const auto at = 1ms * chance.between(700, 1'200);
  plan.faults.clear();
  world.orders_per_second = world.orders_burst = ample_rate;
  switch (plan.seed % 4) {
  case 0: // a resume is held up until after the next halt
    add_fault(plan, at, {"net_cut", names[node], {}, 4'800ms});
    cross_changes(chance, node, at + 1ms * chance.between(0, 200), plan.trading);
    return add_quotes(plan, 6'500ms, 12);
  case 1: // no node has a master
    for (const auto& each : names)
      add_fault(plan, at + 1s, {"net_cut", each, {}, 11s});
    if (plan.seed % 8 == 1) // leases run out
      return plan.trading.changes.clear();
    return halt_pool(plan, at + 1ms * chance.between(1'200, 4'000), node);
  case 2: // a home that has not read the halt sends orders ahead of the log
    make_direct(plan);
    world.pool->rules.strategy = conf::pool_config{}.strategy;
    add_fault(plan, at + 1s, {"net_cut", std::string{old_home_target}, {}, 4s});
    add_quotes_at_home(plan, at + 1'200ms, 24);
    return halt_pool(plan, at + 1'050ms, node);
  default:
    break;
  }
  if (world.cancel_after != 0ms && world.has_switch) // the sockets stay, and the timer cannot be set
    return add_fault(plan, at, {"exchange_http_error", "", {}, world.cancel_after * 7 / 4});
  world.orders_per_second = simulated(world.venue).lowest_tier; // every node has more to cancel than its share
  world.orders_burst = 20;
  add_quotes(plan, 0ms, 40);
  halt_pool(plan, 7s, node);
}

/// A liquidation while strategies hold positions and trade on. In some runs every node is down at that time.
void add_position_faults(run_plan& plan) {
  auto chance = stream(plan.seed, "positions");
  if (!has_strategies(plan.seed) || !chance.chance(1, 3))
    return;
  const auto at = 1ms * chance.between(2'000, 6'000);
  const auto* how = chance.chance(1, 4) ? "adl" : stream(plan.seed, "settlement").chance(1, 3) ? "settlement" : "full";
  add_fault(plan, at, {"exchange_liquidate", {}, {{"how", how}}});
  if (chance.chance(1, 2))
    add_position_sets(chance, market_of(plan.world), plan.trading);
  else if (chance.chance(1, 3))
    for (const auto& each : node_names(plan.world))
      add_fault(plan, at - 100ms, fault_order{"kill_node", each, {}, 500ms});
}

/// On all nodes at once, so also on the master.
void add_controller_fault(run_plan& plan) {
  if (auto chance = stream(plan.seed, "controller"); chance.chance(1, 8))
    add_fault(plan, 1ms * chance.between(0, plan.size.span.count()),
              {any_of(chance, std::array{"kill_actor", "crash_actor", "freeze_actor"}),
               "**/controller",
               {},
               1ms * chance.between(100, 7'000)});
}

/// Kills the node's services on all nodes at once, each just after a request, while that is open.
void add_service_faults(run_plan& plan) {
  auto chance = stream(plan.seed, "services");
  std::vector<std::string> paths{"config_keeper", "trading", "trading/order_dispatcher", "trading/position_guard",
                                 "trading/lease_monitor"};
  if (has_strategies(plan.seed))
    paths.insert(paths.end(), {"gateway", "gateway/server", "gateway/order_dispatcher"});
  for (int left = chance.chance(1, 4) ? 4 : 0; left > 0; --left) {
    const auto path = any_of(chance, paths);
    const auto asked =
        path.starts_with("gateway") ? any_of(chance, plan.trading.steps).at : any_of(chance, plan.operations).at;
    const auto at = asked + 1ms * chance.between(0, 10);
    add_fault(plan, at, {any_of(chance, std::array{"kill_actor", "crash_actor"}), "services/" + path});
  }
}

void add_extras(run_plan& plan) {
  const auto seed = plan.seed;
  const bool is_storm = plan.mood == pool_mood::storm;
  if (has_strategies(seed))
    add_strategies(plan);
  if (is_halt_run(seed)) {
    make_halt_run(plan);
    return add_others_and_quiet(plan);
  }
  if (is_direct_run(seed)) {
    make_direct_run(plan);
    return add_others_and_quiet(plan);
  }
  if (seed % 16 == 5 || (seed >= push_seeds_from && seed < proxy_seeds_from))
    add_pushes(plan);
  if (is_storm && plan.world.has_switch)
    add_blackout(plan);
  if (is_storm) {
    add_refusals(plan);
    add_list_outage(plan);
    if (auto chance = stream(seed, "late list"); !has_proxies(seed) && chance.chance(1, has_strategies(seed) ? 3 : 12))
      plan.late_list = draw_late_list(chance, plan.world.venue);
    add_lag(plan);
    add_long_outage(plan);
    add_sanctions(plan);
    add_position_faults(plan);
    add_controller_fault(plan);
    add_service_faults(plan);
  }
  if (has_proxies(seed))
    add_pool_proxies(plan);
  else if (is_storm && seed % 64 == 35 && seed < strategy_seeds_from)
    add_filling_disk(plan);
  if (seed >= spare_seeds_from && seed < strategy_seeds_from && plan.world.venue == conf::venue::deribit &&
      !has_proxies(seed))
    add_spares(plan);
  add_others_and_quiet(plan);
}

} // namespace

fault_order draw_late_list(base::rng& chance, conf::venue venue) {
  // OKX's sockets name an instrument by a code from that list, so each new connection waits for it too. A connection
  // is live there without the node's list only if just the first readings are late, which are those of the nodes.
  const auto ms = venue == conf::venue::okx ? chance.between(1'000, 3'000) : chance.between(2'000, 9'000);
  if (venue == conf::venue::okx && chance.chance(1, 2))
    return {"exchange_late_instruments", "", {{"ms", std::to_string(ms + 6'000)}, {"count", "3"}}, 15s};
  return {"exchange_late_instruments", "", {{"ms", std::to_string(ms)}}, 15s};
}

fault_order draw_storm_fault(base::rng& chance, const world_plan& world) {
  auto fault = draw_trouble(chance, world);
  if (find_fault_kind(fault.type)->course == course_of::once)
    fault.lasts = {};
  return fault;
}

run_plan draw_pool_plan(std::uint64_t seed, conf::venue venue) {
  auto chance = stream(seed, "pool");
  run_plan plan;
  plan.seed = seed;
  plan.mood = static_cast<pool_mood>(std::min<std::int64_t>(chance.between(0, 9), 2));
  if (is_halt_run(seed))
    plan.mood = pool_mood::storm;
  plan.takes_rare_branches = plan.mood == pool_mood::storm && !is_halt_run(seed);
  plan.world = draw_world(chance, plan.mood);
  draw_venue(plan, venue);
  plan.size = {.nodes = plan.world.nodes.size(), .connections = plan.world.pool->count, .span = 4s, .venue = venue};
  request_mix load;
  load.per_minute = 360;
  for (std::size_t index = 0; index < 24; ++index)
    plan.operations.push_back(draw_steady_operation(load, seed, index, plan.world.pool->count));
  for (int fills = 0; fills < 4; ++fills)
    add_fault(plan, 1ms * chance.between(0, plan.size.span.count()), fault_order{"others_fill", ""});
  const auto& node = any_of(chance, plan.world.nodes);
  if (plan.mood == pool_mood::storm)
    draw_storm(chance, plan);
  else if (plan.mood == pool_mood::one_loss)
    add_fault(
        plan, plan.size.span,
        fault_order{"kill_node", chance.chance(1, 2) ? node.name : std::string{region_names[node.region]}, {}, 1h});
  else
    add_fault(plan, any_of(chance, plan.operations).at,
              any_of(chance, std::array<fault_order, 3>{{{"move_connection", ""},
                                                         {"drain_node", node.name, {}, 2s},
                                                         {"stop_node", node.name, {}, 1s}}}));
  if (plan.mood == pool_mood::storm && seed % 50 == 7) { // users want far more than the account allows
    plan.world.orders_per_second = simulated(venue).lowest_tier;
    plan.world.orders_burst = 20;
    load.per_minute = 1'500;
    for (std::size_t index = 0; index < 100; ++index)
      plan.operations.push_back(draw_steady_operation(load, ~seed, index, plan.world.pool->count));
  }
  if (plan.mood == pool_mood::storm && seed % 100 == 9) // it wakes when another has taken its place
    add_fault(plan, any_of(chance, plan.operations).at,
              fault_order{"freeze_actor", seed % 200 == 9 ? "**/keeper" : "**/order_gate", {}, 35s});
  plan.users_vary = seed % 7 == 2 || seed % 7 == 3;
  if (plan.users_vary && chance.chance(1, 4))
    plan.world.pool->rules.after_loss = any_of(chance, std::array{conf::pool_loss::leave, conf::pool_loss::cancel});
  if (plan.users_vary && plan.mood == pool_mood::storm && seed % 28 == 2)
    hold_up_edits(chance, plan);
  add_extras(plan);
  return plan;
}

} // namespace cafnode::chaos
