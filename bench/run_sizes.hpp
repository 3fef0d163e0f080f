#pragma once

#include "bench/cluster_bench.hpp"
#include "bench/config_bench.hpp"
#include "bench/connections_bench.hpp"
#include "bench/dashboard_bench.hpp"
#include "bench/decode_bench.hpp"
#include "bench/egress_bench.hpp"
#include "bench/failover_bench.hpp"
#include "bench/foresight_bench.hpp"
#include "bench/gateway_bench.hpp"
#include "bench/orders_bench.hpp"
#include "bench/pools_bench.hpp"
#include "bench/sim_bench.hpp"
#include "bench/supervise_bench.hpp"

namespace cafnode::bench {

/// The cases and sizes of all benchmarks. As constructed, they are those of `--full`.
struct run_sizes {
  std::size_t heartbeat_rounds = 20'000;
  std::size_t heartbeat_loads = 1000;
  connections_options connections;
  config_options config;
  decode_options decode;
  supervise_options supervise;
  sim_options sim;
  orders_options orders;
  cluster_options cluster;
  failover_options failover;
  pools_options pools;
  dashboard_options dashboard;
  gateway_options gateway;
  egress_options egress;
  foresight_options foresight;
};

/// The defaults, with which each benchmark ends within a minute on two free cores; `pools` takes a few.
[[nodiscard]] run_sizes short_sizes();

} // namespace cafnode::bench
