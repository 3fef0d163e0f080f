#include "actors/pool/topology/connection_layout.hpp"

namespace cafnode::pool {

connection_layout::connection_layout(const topology_problem& problem)
    : problem_{&problem},
      counts_(problem.pools.size(), std::vector<std::array<std::int64_t, 3>>(problem.nodes.size())),
      sockets_(problem.pools.size(), std::vector<std::int64_t>(problem.nodes.size())) {}

connection_layout connection_layout::present(const topology_problem& problem) {
  connection_layout made{problem};
  for (std::size_t pool = 0; pool < problem.pools.size(); ++pool)
    for (std::size_t node = 0; node < problem.nodes.size(); ++node)
      made.add(pool, node, problem.pools[pool].sites[node].now);
  return made;
}

void connection_layout::add(std::size_t pool, std::size_t node, std::int64_t more) {
  const auto& at = problem_->nodes[node];
  counts_[pool][at.region][in_region] += more;
  counts_[pool][at.host][on_host] += more;
  counts_[pool][node][on_node] += more;
  sockets_[problem_->pools[pool].exchange][at.host] += more;
}

void connection_layout::apply(const layout_move& move) {
  add(move.pool, move.from, -1);
  add(move.pool, move.to, 1);
}

bool connection_layout::has_room(std::size_t pool, std::size_t node) const {
  return has_room_without(pool, node, 0);
}

/// The limit of each pool that has connections on the host counts.
bool connection_layout::has_room_without(std::size_t pool, std::size_t node, std::int64_t leaving_host) const {
  const auto& pools = problem_->pools;
  if (count(pool, node) >= pools[pool].sites[node].room)
    return false;
  const auto host = problem_->nodes[node].host;
  const auto sockets = sockets_[pools[pool].exchange][host] - leaving_host;
  for (std::size_t each = 0; each < pools.size(); ++each)
    if (sockets >= pools[each].node_max && pools[each].exchange == pools[pool].exchange &&
        (each == pool || counts_[each][host][on_host] != 0))
      return false;
  return true;
}

bool connection_layout::is_possible(const layout_move& move) const {
  const auto& nodes = problem_->nodes;
  return move.from != move.to && count(move.pool, move.from) > problem_->pools[move.pool].sites[move.from].pinned &&
         has_room_without(move.pool, move.to, nodes[move.from].host == nodes[move.to].host ? 1 : 0);
}

std::array<std::int64_t, 3> connection_layout::crowding(std::size_t pool, std::size_t node) const {
  const auto balance = problem_->pools[pool].balance;
  if (balance == conf::pool_balance::none)
    return {};
  const auto& at = problem_->nodes[node];
  return {balance == conf::pool_balance::regions ? counts_[pool][at.region][in_region] : 0,
          counts_[pool][at.host][on_host], count(pool, node)};
}

std::optional<layout_move> connection_layout::balancing_move(std::size_t pool) const {
  const auto& nodes = problem_->nodes;
  const auto balance = problem_->pools[pool].balance;
  const std::int64_t by_region = balance == conf::pool_balance::regions ? 1 : 0;
  for (std::size_t from = 0; balance != conf::pool_balance::none && from < nodes.size(); ++from)
    for (std::size_t to = 0; count(pool, from) != 0 && to < nodes.size(); ++to) {
      auto there = crowding(pool, to); // after the move, to compare with the crowding before it
      there[in_region] += nodes[from].region != nodes[to].region ? by_region : 0;
      there[on_host] += nodes[from].host != nodes[to].host ? 1 : 0;
      ++there[on_node];
      if (there < crowding(pool, from) && is_possible({pool, from, to}))
        return layout_move{pool, from, to};
    }
  return std::nullopt;
}

} // namespace cafnode::pool
