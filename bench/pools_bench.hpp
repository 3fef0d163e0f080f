#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

struct pools_options {
  std::vector<std::string> cases{"node_killed",
                                 "node_killed_prompt",        // the exchange cancels as soon as the socket closes
                                 "node_killed_prompt_cold",   // likewise, and there are no spares
                                 "node_killed_prompt_rested", // with spares, and no node was busy lately
                                 "master_killed",
                                 "region_lost",
                                 "node_killed_again", // before the last one has got connections back
                                 "node_killed_continents",
                                 "node_killed_spares_continents",
                                 "master_killed_continents",
                                 "region_lost_continents",
                                 "bybit_node_killed",
                                 "okx_node_killed",
                                 "binance_node_killed",
                                 "move",
                                 "placement",
                                 "big_takeover",
                                 "cancel_all",
                                 "halt",
                                 "halt_exclusive",
                                 "cancel_alone",
                                 "flatten",
                                 "bad_day",
                                 "home_lost",
                                 "home_lost_near",
                                 "program_lost",
                                 "edits",
                                 "idle_node"};
  std::size_t rounds = 30;
  std::string folder = "/var/tmp";
};

/// Real nodes with 4 connections and 12 orders at the default credits: from a loss until all is proven and live again,
/// by the exchange's log, beside what `pool show` had stated.
[[nodiscard]] report run_pools(const pools_options& options);

/// From a request to the exchange's book with durability quorum, beside the same without waiting for the log, and one
/// commit.
[[nodiscard]] bench_case place_quorum_case(std::size_t rounds, const std::string& folder);

} // namespace cafnode::bench
