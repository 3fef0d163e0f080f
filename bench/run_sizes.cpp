#include "bench/run_sizes.hpp"

namespace cafnode::bench {

run_sizes short_sizes() {
  run_sizes sizes;
  sizes.heartbeat_rounds = 5000;
  sizes.connections.cases = {"plain", "tls"};
  sizes.connections.count = 500;
  sizes.connections.watch_seconds = 16;
  sizes.supervise.rounds = 2000;
  sizes.supervise.repeat = 2;
  sizes.supervise.children = {1000, 10'000};
  sizes.orders.cases = {"place", "place_local", "ledger", "storm"};
  sizes.orders.place.rounds = 4000;
  sizes.orders.ledger.ended = 100'000;
  sizes.orders.storm.orders = {20, 100};
  sizes.cluster.asks = 4000;
  sizes.cluster.rounds = 10;
  sizes.cluster.idle_seconds = 2;
  sizes.cluster.nodes = {3};
  sizes.failover.cases = {"sigkill"};
  sizes.failover.rounds = 10;
  sizes.pools.cases = {"node_killed", "placement", "edits", "halt", "halt_exclusive", "cancel_alone"};
  sizes.pools.rounds = 2;
  sizes.dashboard = {40, 18'000};
  sizes.gateway.cases = {"idle_reader",  "tick",        "tick_book",      "tick_crowded", "place",
                         "fan_out",      "never_reads", "continents",     "place_tls",    "tick_to_trade",
                         "direct_place", "pool_place",  "pool_place_200", "pool_fill",    "pool_edits"};
  sizes.gateway.rounds = 4000;
  sizes.gateway.blocks = 25;
  sizes.egress.rounds = 10'000;
  sizes.egress.kills = 12;
  return sizes;
}

} // namespace cafnode::bench
