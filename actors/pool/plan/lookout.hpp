#pragma once

#include "actors/pool/plan/fitness.hpp"
#include "actors/pool/plan/hysteresis.hpp"
#include "actors/pool/state/pool_tables.hpp"

namespace cafnode::pool {

/// How often a node looks at its pools.
inline constexpr std::chrono::milliseconds pool_tick{50};

/// What the links of this node say of another one.
struct linked_node {
  std::string node;
  bool is_heard = false;
  bool is_forgotten = false;
  std::uint32_t round_trip_us = 0;
};

/// What the log cannot have: since when things are as they are, by this node's clock. Every node keeps it, so that a
/// new master has nothing to learn. Pure.
struct lookout {
  /// A connection has failed on a node that seemed well, as with a wrong secret, and none has become live there since.
  struct setback {
    base::time_point until{};
    std::string why;
  };

  struct node_sight {
    linked_node link;
    base::time_point link_since{}; // heard, or missed
    std::uint64_t run = 0;
    std::uint64_t heard_at = 0;
    base::time_point spoke{};     // in the log
    base::time_point calm_from{}; // no connection that is well goes there before
    base::time_point failed{};
    double failures = 0;
    by_name<noise> noises;     // by pool
    by_name<setback> setbacks; // likewise
  };

  struct connection_sight {
    base::time_point known_since{};
    std::uint64_t epoch = 0;
    bool is_live = false;
    bool is_moving = false;
    base::time_point since{}; // any of these three changed
    unsigned vain_moves = 0;  // since it was last live
  };

  /// Gives whether another second is full: the looks of the hysteresis.
  bool look(const pool_tables& tables, const std::vector<linked_node>& links, base::time_point at);
  /// For a node that the tables had at the last look, if it had so many connections.
  [[nodiscard]] fitness fitness_of(const pool_tables& tables, const std::string& node, const pool_spec& pool,
                                   std::uint32_t count) const;

  by_name<node_sight> nodes;
  by_name<connection_sight> connections;
  std::size_t strangers = 0; // nodes that are heard, and have not said yet which exchanges they reach
  base::time_point now{};

private:
  void look_at_connection(const std::string& name, const connection_row& row);

  base::time_point second_due_{};
};

} // namespace cafnode::pool
