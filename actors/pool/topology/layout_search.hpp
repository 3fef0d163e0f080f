#pragma once

#include "actors/pool/topology/connection_layout.hpp"

namespace cafnode::pool {

/// The order latency of one connection, by pool and node.
using latency_table = std::vector<std::vector<std::int64_t>>;

/// Looks for the balanced layout with the least sum of latencies, where each moved connection adds `gain_min_us`.
/// Pure; the problem outlives it.
class layout_search {
public:
  layout_search(const topology_problem& problem, latency_table latencies)
      : problem_{&problem}, latencies_{std::move(latencies)} {}

  /// Deals the connections out pool by pool, each to the least crowded node and then the cheapest. The `variant`
  /// chooses the first pool; from the number of pools on it also draws an order of the nodes instead of their prices.
  /// None: not all found room.
  [[nodiscard]] std::optional<connection_layout> deal(std::size_t variant) const;

  /// Makes single moves and pairs of moves while they lower the cost, and tries `tries_max` of them at most. Gives how
  /// many it tried.
  std::size_t improve(connection_layout& layout, std::size_t tries_max) const;

  [[nodiscard]] std::int64_t latency_sum_us(const connection_layout& layout) const;
  [[nodiscard]] std::int64_t cost_us(const connection_layout& layout) const;

private:
  using priced_move = std::pair<std::int64_t, layout_move>;

  /// Of the connection that is number `number` of its pool on that node, from 1.
  [[nodiscard]] std::int64_t price_of(std::size_t pool, std::size_t node, std::int64_t number) const;
  [[nodiscard]] std::int64_t price_of(const connection_layout& layout, const layout_move& move) const;
  [[nodiscard]] bool deal_pool(connection_layout& layout, std::size_t pool, std::size_t variant) const;
  [[nodiscard]] bool rebalance(connection_layout& layout) const;
  [[nodiscard]] std::vector<priced_move> moves_by_price(const connection_layout& layout) const;
  [[nodiscard]] bool try_moves(connection_layout& layout, std::initializer_list<layout_move> moves) const;
  [[nodiscard]] bool improve_once(connection_layout& layout, std::size_t& tries_left) const;

  const topology_problem* problem_;
  latency_table latencies_;
};

} // namespace cafnode::pool
