#include "actors/pool/plan/key_coordinator.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/rule_codec.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

risk::host_standing standing_of(const pool_tables& tables, const lookout& seen, const std::string& key,
                                const std::string& name) {
  const auto* node = row_of(tables.nodes, name);
  const auto* sight = row_of(seen.nodes, name);
  if (node == nullptr || sight == nullptr || !sight->link.is_heard || node->said.is_draining)
    return {.is_leaving = true};
  const auto& pools = tables.rules.keys().at(key).pools;
  const auto* pool = pools.empty() ? nullptr : tables.spec_named(pools.front());
  if (pool == nullptr)
    return {};
  const auto* reach = node->reach_of(pool->exchange);
  return {.is_home = is_direct(*pool) && tables.home_node_of(pool->name) == name,
          .round_trip_us = reach != nullptr ? std::optional{reach->round_trip_us} : std::nullopt};
}

} // namespace

std::vector<command::any> key_coordinator::decide(const pool_state& state, const lookout& seen) {
  const auto& tables = state.tables();
  since_ = since_.value_or(seen.now);
  if (tables.rules.lines().empty())
    return {};
  read_exchange_times(tables, seen.now);
  const auto unheard_for = [&](const std::string& node) -> base::duration {
    const auto* sight = row_of(seen.nodes, node);
    if (sight != nullptr && sight->link.is_heard)
      return {};
    const bool may_be_lost = sight != nullptr && seen.now - *since_ >= renewals_arrive_within;
    return std::max(base::duration{1}, may_be_lost ? seen.now - sight->link_since : base::duration{});
  };
  std::vector<std::string> unaware;
  for (const auto& [name, node] : tables.nodes)
    if (node.holders_ended < tables.rules.holders_ended())
      unaware.push_back(name);
  const risk::key_surroundings around{
      .is_quiet = [&](const std::string& key) { return is_quiet(state, key, seen.now); },
      .unaware_nodes = std::move(unaware),
      .unheard_for = unheard_for,
      .standing_of = std::bind_front(standing_of, std::cref(tables), std::cref(seen))};
  std::erase_if(under_way_, [&seen](const auto& sent) { return seen.now - sent.second >= repeated_after; });
  std::vector<command::any> commands;
  for (const auto& decided : planner_.decide(tables.rules, around, seen.now))
    if (auto bytes = risk::written(decided); under_way_.emplace(bytes, seen.now).second)
      commands.emplace_back(command::rule{0, std::move(bytes)});
  return commands;
}

void key_coordinator::read_exchange_times(const pool_tables& tables, base::time_point now) {
  for (const auto& [name, node] : tables.nodes) {
    if (std::exchange(stamps_ms_[name], node.said.stamp_ms) == node.said.stamp_ms)
      continue;
    auto& times = exchange_times_[name];
    times.clear();
    for (const auto& [exchange, ms] : node.said.exchange_times_ms)
      times[exchange] = {ms, now};
  }
}

std::int64_t key_coordinator::least_exchange_ms(std::string_view exchange, base::time_point now) const {
  // An older reading may be from before the exchange has set its clock back.
  constexpr std::chrono::seconds reading_lasts{2};
  std::int64_t least_ms = 0;
  for (const auto& [node, times] : exchange_times_)
    if (const auto* time = row_of(times, exchange); time != nullptr && now - time->read < reading_lasts)
      least_ms = std::max(least_ms, time->ms + (now - time->read) / std::chrono::milliseconds{1});
  return least_ms;
}

/// The log refuses an old holder's orders and edits by itself. That leaves those that it has passed, those that a home
/// sends ahead, and what an owner does to a resting order on its own.
bool key_coordinator::is_quiet(const pool_state& state, const std::string& key, base::time_point now) const {
  const auto& tables = state.tables();
  return std::ranges::none_of(tables.connections, [&](const auto& connection) {
    const auto& [name, row] = connection;
    const auto& ledger = state.ledger(name)->book();
    const auto exchange_ms = least_exchange_ms(tables.spec_of(row).exchange, now);
    const auto* owner = row_of(tables.nodes, row.node);
    const bool may_act =
        row.said.block.names(key) || std::ranges::any_of(ledger.live_of(key), &orders::intent::is_wanted);
    return (owner != nullptr && may_act && owner->holders_ended < tables.rules.holders_ended()) ||
           (row.unswept.names(key) && row.unswept.until_ms >= exchange_ms) ||
           risk::has_request_under_way(ledger, key, exchange_ms);
  });
}

} // namespace cafnode::pool
