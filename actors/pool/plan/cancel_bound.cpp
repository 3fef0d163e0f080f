#include "actors/pool/plan/cancel_bound.hpp"

#include "actors/pool/plan/shares.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

/// A cancel holds its slot from its sending until one window after its answer.
constexpr std::chrono::milliseconds cancel_round_trip{250};

/// In thousandths: what a node with one connection has of the account, once it is alone.
std::int64_t least_share(const cancel_load& load) {
  const auto nodes = static_cast<std::uint32_t>(std::max<std::size_t>(load.nodes, 1));
  const auto connections = static_cast<std::uint32_t>(std::max<std::size_t>(load.connections, 1));
  const auto share = 1000 * parts_for(1, connections, nodes) / (2 * nodes * connections);
  return std::max(1U, nodes == 1 ? share : lone_share(share, load.headroom, nodes - 1));
}

/// One by one, from a quota that is used up.
std::chrono::milliseconds time_to_send(const session::rate_limits& limits, std::int64_t share, std::int64_t cancels) {
  std::optional<std::chrono::milliseconds> by_rules;
  for (const auto& rule : limits.rules) {
    if ((rule.endpoints & venues::endpoint_cancel) == 0)
      continue;
    const auto slots = std::max<std::int64_t>(1, rule.limit * share / 1000);
    const auto windows = (cancels + slots - 1) / slots;
    by_rules = std::max(by_rules.value_or(std::chrono::milliseconds{}), windows * (rule.window + cancel_round_trip));
  }
  const auto per_kilosecond = std::max<std::int64_t>(1, limits.matching.per_second * share);
  return by_rules.value_or(std::chrono::milliseconds{(cancels * 1'000'000 + per_kilosecond - 1) / per_kilosecond});
}

} // namespace

std::chrono::milliseconds cancel_bound(const session::rate_limits& limits, const cancel_load& load) {
  const auto cancels = static_cast<std::int64_t>(std::max<std::size_t>(load.open_orders, 1));
  // Within one node lease a node has its quota, from the master or by being alone.
  return cancel_owner_patience + cancel_answer_patience + node_lease + time_to_send(limits, least_share(load), cancels);
}

std::chrono::milliseconds cancel_bound(const pool_state& state, const pool_spec& pool, const venue_terms& terms) {
  const auto& tables = state.tables();
  cancel_load load{tables.nodes.size(), 0, 0, terms.rate_rules.empty() ? terms.headroom : 0}; // as cancel_quota
  for (const auto& [name, row] : tables.pools)
    if (row.spec.account == pool.account) {
      load.connections += row.spec.count;
      load.open_orders += state.live_orders(name);
    }
  auto limits = pool.limits;
  limits.rules = terms.rate_rules;
  return cancel_bound(limits, load);
}

} // namespace cafnode::pool
