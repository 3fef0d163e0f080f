#pragma once

#include "actors/pool/topology/topology_problem.hpp"

#include <array>
#include <optional>

namespace cafnode::pool {

/// One connection of a pool goes to another node.
struct layout_move {
  std::size_t pool = 0;
  std::size_t from = 0;
  std::size_t to = 0;
};

/// How many connections of each pool are on each node, and what the pools' rules say to that. It follows
/// `node_selector`. Pure; the problem outlives it.
class connection_layout {
public:
  /// Without connections.
  explicit connection_layout(const topology_problem& problem);

  /// As the cluster has them now.
  [[nodiscard]] static connection_layout present(const topology_problem& problem);

  void add(std::size_t pool, std::size_t node, std::int64_t more);
  void apply(const layout_move& move);

  [[nodiscard]] std::int64_t count(std::size_t pool, std::size_t node) const { return counts_[pool][node][on_node]; }

  [[nodiscard]] bool has_counts_of(const connection_layout& other) const { return counts_ == other.counts_; }

  /// Whether the node can take one more.
  [[nodiscard]] bool has_room(std::size_t pool, std::size_t node) const;

  /// Whether the connection can leave, and finds room.
  [[nodiscard]] bool is_possible(const layout_move& move) const;

  /// Less is better.
  [[nodiscard]] std::array<std::int64_t, 3> crowding(std::size_t pool, std::size_t node) const;

  /// A move that rebalancing would make; none: the pool is balanced.
  [[nodiscard]] std::optional<layout_move> balancing_move(std::size_t pool) const;

private:
  enum scope : std::size_t { in_region, on_host, on_node };

  [[nodiscard]] bool has_room_without(std::size_t pool, std::size_t node, std::int64_t leaving_host) const;

  const topology_problem* problem_;
  std::vector<std::vector<std::array<std::int64_t, 3>>> counts_; // by pool, then by region, host or node
  std::vector<std::vector<std::int64_t>> sockets_;               // by exchange and host
};

} // namespace cafnode::pool
