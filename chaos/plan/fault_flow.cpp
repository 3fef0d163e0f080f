#include "chaos/plan/fault_flow.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr std::array node_kinds{
    drawn_kind{"cut_link"},
    drawn_kind{"cut_link"}, // nothing happens as often
    drawn_kind{"hold_link"},
    drawn_kind{"refuse_dials"},
    drawn_kind{"swallow_dials"},
    drawn_kind{"lose_names"},
    drawn_kind{"others_fill", "amount", "10"},
    drawn_kind{"others_fill", "amount", "100000"}, // all of it
    drawn_kind{"others_cancel"},
    drawn_kind{"kill_actor"},
    drawn_kind{"crash_actor"},
    drawn_kind{"freeze_actor"},
    drawn_kind{"slow_actor", "delay", "20ms"},
    drawn_kind{"flood_actor", "messages", "300"},
    drawn_kind{"fail_starts", "starts", "2"},
    drawn_kind{"freeze_node"},
    drawn_kind{"kill_node"},
    drawn_kind{"stop_node"},
    drawn_kind{"step_clock", "by", "1s"},
    drawn_kind{"step_clock", "by", "-3s"},
    drawn_kind{"disk_full"},
    drawn_kind{"disk_fails"},
    drawn_kind{"push_config", "change", "exchanges.deribit.rate.use_percent=60"},
    drawn_kind{"push_config", "change", "exchanges.deribit.orders.in_flight_max=3"},
    drawn_kind{"push_config", "change", "exchanges.deribit.limits.frame_max=2MiB"},
    drawn_kind{"push_config", "change", "exchanges.deribit.rate.use_percent=1000"}, // no node takes it
};

constexpr std::array harmless_kinds{
    drawn_kind{"exchange_delay", "ms", "50"},          drawn_kind{"exchange_delay_events", "ms", "100"},
    drawn_kind{"exchange_duplicate_events"},           drawn_kind{"exchange_duplicate_replies"},
    drawn_kind{"exchange_reorder_events", "ms", "50"}, drawn_kind{"exchange_gap"},
};

constexpr std::string_view connections_path = "tokyo/deribit/";
constexpr std::array<std::string_view, 3> workers{"exchange_client", "heartbeat_manager", "order_gate"};

template<class Choices>
const auto& one_of(const Choices& choices, base::rng& chance) {
  return choices[static_cast<std::size_t>(chance.between(0, static_cast<std::int64_t>(choices.size()) - 1))];
}

std::chrono::microseconds some_time(base::rng& chance, std::chrono::microseconds from, std::chrono::microseconds to) {
  return std::chrono::microseconds{chance.between(from.count(), to.count())};
}

const venues::venue& row_of(const world_plan& world) {
  return *venues::find_venue(conf::word_of(world.venue));
}

/// Mostly a worker of a connection; now and then its supervisor, or one above.
std::string draw_actor(const std::string& connection, base::rng& chance) {
  const auto pick = chance.between(1, 30);
  if (pick == 1)
    return "tokyo/deribit";
  if (pick <= 4)
    return fmt::format("{}{}", connections_path, connection);
  return fmt::format("{}{}/{}", connections_path, connection, one_of(workers, chance));
}

std::string draw_target(const fault_kind& kind, const world_plan& world, base::rng& chance) {
  const auto connection = one_of(connections_of(world), chance).name;
  switch (kind.at) {
  case aim::actor:
    return draw_actor(connection, chance);
  case aim::link:
  case aim::node:
    return world.nodes.size() == 1 ? std::string{} : one_of(world.nodes, chance).name;
  case aim::connection:
    return connection;
  case aim::exchange:
    return is_of_all_accounts(kind.type) || kind.type == "exchange_maintenance" ? std::string{} : connection;
  case aim::proxy:
    break;
  }
  return {};
}

fault_order order_of(const drawn_kind& drawn, const world_plan& world, base::rng& chance) {
  fault_order order;
  order.type = drawn.type;
  order.target = draw_target(*find_fault_kind(drawn.type), world, chance);
  if (!drawn.param.empty())
    order.params.emplace(drawn.param, drawn.value);
  if (world.keeps_lag && drawn.param == "ms" && drawn.type != "exchange_announce_close" && drawn.value.size() > 3 &&
      drawn.value.front() != '-')
    order.params["ms"] = "1000";
  return order;
}

/// A third of the node's own kinds, and some places for all of the exchange's: an empty type.
std::vector<drawn_kind> draw_usual(base::rng chance) {
  std::vector<drawn_kind> usual(static_cast<std::size_t>(chance.between(1, 4)));
  for (const auto& kind : node_kinds)
    if (chance.chance(1, 3))
      usual.push_back(kind);
  return usual;
}

planned_fault draw_fault(base::rng chance, std::chrono::milliseconds span, const std::vector<drawn_kind>& usual,
                         const world_plan& world) {
  planned_fault drawn;
  drawn.at = some_time(chance, 1s, span - span / 10);
  auto one = one_of(usual, chance);
  if (one.type.empty())
    one = one_of(simulated(world.venue).faults, chance);
  drawn.what = order_of(one, world, chance);
  // 64 ms to 2 s, short ones as often as long; what is held may have become too old meanwhile.
  const std::chrono::milliseconds lasts{1LL << chance.between(6, one.type == "hold_link" ? 13 : 11)};
  if (find_fault_kind(one.type)->course != course_of::once)
    drawn.what.lasts = lasts;
  return drawn;
}

/// The connection that a fault strikes; empty: it strikes none alone.
std::string connection_of(const fault_order& order) {
  const auto at = find_fault_kind(order.type)->at;
  if (at == aim::node)
    return {};
  if (at != aim::actor)
    return order.target;
  const auto begin = std::min(connections_path.size(), order.target.size());
  return order.target.substr(begin, order.target.find('/', begin) - begin);
}

void aim_at(fault_order& order, const std::string& connection) {
  const auto before = connection_of(order);
  if (!before.empty() && !connection.empty())
    order.target.replace(order.target.find(before), before.size(), connection);
}

/// Most of what can go wrong with an order does while it is under way.
void meet_users(std::vector<planned_fault>& faults, base::rng chance, const world_plan& world,
                const std::vector<user_operation>& operations) {
  const auto connections = connections_of(world);
  for (auto& fault : faults) {
    const bool meets = chance.chance(1, 2);
    const auto after = some_time(chance, 0ms, 30ms);
    const auto pick = chance.next();
    if (!meets || operations.empty())
      continue;
    const auto& met = operations[pick % operations.size()];
    fault.at = met.at + after;
    aim_at(fault.what, connections[met.connection].name);
  }
}

/// The exchange asks for a sign of life when whoever answers is away.
bool asks_nobody(planned_fault& then, const planned_fault& first, base::rng& chance, const world_plan& world) {
  const bool asks = chance.chance(1, 3);
  const auto after = some_time(chance, 1ms, 60ms);
  if (!asks || row_of(world).keep_alive != venues::keep_alive::answers ||
      !first.what.target.ends_with("/heartbeat_manager"))
    return false;
  then = {first.at + after, {"exchange_test_request_storm", connection_of(first.what), {{"count", "3"}}}};
  return true;
}

/// The nodes or their REST requests are away for about as long as a cancel timer runs. So it fires while they are
/// away, while their sockets are open, just after they have adopted their orders, or not at all.
void add_timer_outage(std::vector<planned_fault>& faults, std::chrono::microseconds at, base::rng& chance,
                      const world_plan& world) {
  constexpr std::array types{"kill_node", "kill_node", "freeze_node", "exchange_http_error", "exchange_http_error"};
  const auto lasts = world.cancel_after * chance.between(60, 120) / 100;
  faults.push_back({at, {one_of(types, chance), {}, {}, lasts}});
  if (chance.chance(1, 3))
    faults.push_back({at, {std::string{simulated(world.venue).late_cancel}, {}, {{"ms", "3000"}}, lasts + 1s}});
  if (chance.chance(1, 2))
    faults.push_back({at + some_time(chance, 1ms, lasts), {"others_cancel", connections_of(world).front().name}});
}

/// Faults that are too long to be drawn like the others: a ban, which a restart or a new dial may meet, an absence that
/// fires a dead-man switch, and orders of which nothing is heard or found until they are sent again.
void add_outages(std::vector<planned_fault>& faults, base::rng chance, std::chrono::milliseconds span,
                 const world_plan& world) {
  const auto at = some_time(chance, span / 4, span / 2);
  if (const auto ban = row_of(world).address.ban_lasts; ban != 0s && chance.chance(1, 16)) {
    faults.push_back({at, {"exchange_ban", {}, {}, ban}});
    faults.push_back({at + 10ms, {"cut_link", connections_of(world).front().name}});
    if (chance.chance(1, 2))
      faults.push_back({at + some_time(chance, 4s, 5s), {"kill_node", world.nodes.front().name, {}, 100ms}});
  } else if (world.cancel_after != 0ms) {
    if (chance.chance(2, 3))
      add_timer_outage(faults, at, chance, world);
  } else if (world.has_switch) {
    faults.push_back({at, {"kill_node", {}, {}, 1ms * chance.between(2'500, 5'000)}});
    if (chance.chance(1, 2))
      faults.push_back({at - 1ms, {std::string{simulated(world.venue).late_cancel}, {}, {{"ms", "3000"}}, span / 2}});
  } else if (!row_of(world).orders.end_with_connection && !world.keeps_lag && chance.chance(1, 8)) {
    faults.push_back({span / 5, {"exchange_query_lag", {}, {{"ms", "20000"}}, span}});
    for (const auto* type : {"exchange_drop_acks", "exchange_lose_events"})
      faults.push_back({span / 5, {type, {}, {}, 500ms}});
  }
}

/// Queries fall far behind just as an order loses its answer and its updates. The lag may end before the run does.
void add_long_lag(std::vector<planned_fault>& faults, base::rng chance, const std::vector<user_operation>& operations) {
  if (operations.empty() || !chance.chance(1, 8))
    return;
  const auto at = operations.at(static_cast<std::size_t>(chance.between(0, std::ssize(operations) - 1))).at;
  const auto from = at - std::min<decltype(at + 1ms)>(at, 1ms);
  const auto lag = std::to_string(chance.between(8'000, 40'000));
  faults.push_back({from, {"exchange_query_lag", {}, {{"ms", lag}}, 1ms * chance.between(10'000, 45'000)}});
  for (const auto* type : {"exchange_drop_acks", "exchange_lose_events"})
    faults.push_back({from, {type, {}, {}, 1ms * chance.between(200, 1'000)}});
}

/// The engine holds an order without an answer until a later marker has proven it absent. Where that order is sent
/// again under its label, only the label prevents a second one.
void add_overtaken_order(std::vector<planned_fault>& faults, base::rng chance, const world_plan& world,
                         const std::vector<user_operation>& operations) {
  if (!row_of(world).proof.remembers_labels || world.keeps_lag || operations.empty() || !chance.chance(1, 16))
    return;
  const auto from = operations.begin() + chance.between(0, std::ssize(operations) - 1);
  const auto order = std::ranges::find(from, operations.end(), user_act::place, &user_operation::act);
  if (order == operations.end())
    return;
  const auto held_ms = (world.query_lag == 0s ? 20'000 : 12'000) + chance.between(0, 3'000);
  faults.push_back({order->at, {"exchange_hold_orders", {}, {{"ms", std::to_string(held_ms)}}, 100ms}});
  faults.push_back({order->at, {"exchange_drop_acks", {}, {}, 100ms}});
}

/// The key is refused for longer than it rests. A node may restart meanwhile.
void add_long_refusal(std::vector<planned_fault>& faults, base::rng chance, std::chrono::milliseconds span) {
  if (!chance.chance(1, 40))
    return;
  const auto at = span * 3 / 8; // all faults end with the span
  faults.push_back({at, {"exchange_refuse_auth", {}, {}, 1ms * chance.between(31'000, 37'000)}});
  faults.push_back({at + 10ms, {"cut_link", {}}});
  if (chance.chance(1, 2))
    faults.push_back({at + some_time(chance, span / 60, span / 3), {"kill_node", {}, {}, 100ms}});
}

/// What goes wrong while something else is being mended is what nobody thought of.
void bring_together(std::vector<planned_fault>& faults, base::rng chance, const world_plan& world) {
  for (std::size_t i = 1; i < faults.size(); i += 2) {
    const bool together = chance.chance(2, 3);
    const auto after = some_time(chance, 0ms, 400ms);
    const auto likeness = chance.between(1, 6);
    if (asks_nobody(faults[i], faults[i - 1], chance, world) || !together)
      continue;
    faults[i].at = faults[i - 1].at + after;
    if (likeness == 1)
      faults[i].what = faults[i - 1].what; // again
    else if (likeness <= 4)
      aim_at(faults[i].what, connection_of(faults[i - 1].what));
  }
}

} // namespace

std::vector<planned_fault> draw_faults(std::uint64_t seed, std::size_t count, std::chrono::milliseconds span,
                                       const world_plan& world, const std::vector<user_operation>& operations) {
  std::vector<planned_fault> faults;
  const auto usual = draw_usual(stream(seed, "faults"));
  for (std::size_t i = 0; i < count; ++i)
    faults.push_back(draw_fault(stream(seed, "fault", i), span, usual, world));
  meet_users(faults, stream(seed, "meetings"), world, operations);
  bring_together(faults, stream(seed, "pairs"), world);
  if (count > 0) {
    add_outages(faults, stream(seed, "outages"), span, world);
    add_long_refusal(faults, stream(seed, "long refusal"), span);
    add_long_lag(faults, stream(seed, "long lag"), operations);
    add_overtaken_order(faults, stream(seed, "overtaken order"), world, operations);
  }
  for (auto& each : faults) {
    each.what.target = renamed(each.what.target, conf::venue::deribit, world.venue);
    for (auto& [name, value] : each.what.params)
      value = renamed(value, conf::venue::deribit, world.venue);
  }
  std::ranges::stable_sort(faults, {}, &planned_fault::at);
  return faults;
}

void add_rollback(std::vector<planned_fault>& faults, std::uint64_t seed, std::chrono::milliseconds span) {
  auto chance = stream(seed, "rollback");
  if (faults.empty() || !chance.chance(1, 6))
    return;
  const auto copied = some_time(chance, span / 5, span / 2);
  const auto lost = copied + some_time(chance, 1ms, span / 20);
  faults.push_back({copied, {"copy_state", {}}});
  faults.push_back({lost, chance.chance(1, 2) ? fault_order{"kill_node", {}, {}, 100ms} : fault_order{"cut_link", {}}});
  faults.push_back({lost + some_time(chance, span / 20, span / 4), {"put_back_state", {}, {}, 8s}});
  std::ranges::stable_sort(faults, {}, &planned_fault::at);
}

std::optional<fault_order> draw_lasting_fault(std::uint64_t seed, const world_plan& world) {
  auto chance = stream(seed, "lasting");
  if (!chance.chance(1, 5))
    return std::nullopt;
  return order_of(one_of(harmless_kinds, chance), world, chance);
}

std::vector<std::string> drawn_fault_types(conf::venue venue) {
  std::set<std::string> types{"copy_state", "put_back_state"};
  for (const auto& kind : node_kinds)
    types.emplace(kind.type);
  for (const auto& kind : simulated(venue).faults)
    types.emplace(kind.type);
  return {types.begin(), types.end()};
}

} // namespace cafnode::chaos
