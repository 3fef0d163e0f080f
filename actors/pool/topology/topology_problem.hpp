#pragma once

#include "conf/pool_config.hpp"

#include <cstddef>

namespace cafnode::pool {

/// Regions, hosts and exchanges are numbered from 0, each below the number of nodes or pools.
struct topology_node {
  std::size_t region = 0;
  std::size_t host = 0;
  bool may_vote = true;
  bool may_lead = true;
};

/// One pool on one node.
struct topology_site {
  std::int64_t latency_us = 0; // to the pool's exchange and back
  std::uint32_t room = 0;      // for connections in all; 0: the node is not eligible
  std::uint32_t now = 0;       // connections
  std::uint32_t pinned = 0;    // of those: they cannot move
};

struct topology_pool {
  std::size_t exchange = 0;
  conf::pool_balance balance = conf::pool_balance::regions;
  std::uint32_t node_max = 0;         // connections of all pools from one host to its exchange
  std::int64_t commits = 1;           // that an order waits for
  std::vector<topology_site> sites{}; // by node
};

/// By node.
using voter_set = std::vector<bool>;

/// A cluster as it is measured.
struct topology_problem {
  std::vector<topology_node> nodes;
  std::vector<topology_pool> pools;
  std::vector<std::vector<std::int64_t>> trips_us; // between nodes, there and back
  std::size_t master = 0;
  voter_set voters;
  bool are_voters_spread = true; // as evenly as can be over the regions
  std::int64_t gain_min_us = 0;  // what a change must save each connection that it affects
  bool has_quorum_trip = true;   // false: commits do not go through the nodes, as on etcd
};

} // namespace cafnode::pool
