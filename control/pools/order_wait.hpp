#pragma once

#include "actors/pool/pool_board.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/group/log_status.hpp"

namespace cafnode::control {

/// What a strategy's order waits for until its answer, from measured round trips. An unmeasured trip counts as 0.
struct order_wait {
  std::string connection;
  std::int64_t forward_us = 0;  // to the connection's node and back
  std::int64_t log_us = 0;      // for the commits before it is sent
  std::int64_t exchange_us = 0; // to the exchange and back
  std::int64_t commit_us = 0;   // one, from the connection's node, whether the order waits for it or not
  std::string text{};

  [[nodiscard]] std::int64_t total_us() const noexcept { return forward_us + log_us + exchange_us; }
};

/// The lower of the two ends' measurements, since a stall can only add to a round trip. 0: it is not known.
[[nodiscard]] std::int64_t round_trip_us(const cluster::cluster_view& view, const std::string& from,
                                         const std::string& to);

/// For an order that is given to `node`. None: no connection of the pool takes orders. Pure.
[[nodiscard]] std::optional<order_wait> order_wait_at(const std::string& node, const pool::pool_tables& tables,
                                                      const pool::pool_spec& pool, const consensus::log_status& log,
                                                      const cluster::cluster_view& view);

/// How many commits an order waits for, if it can go ahead where that durability allows it.
[[nodiscard]] std::int64_t commits_of(conf::pool_durability durability);

} // namespace cafnode::control
