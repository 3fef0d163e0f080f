#pragma once

#include "runtime/base/numeric.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::conf {

enum class pool_balance : std::uint8_t { regions = 0, nodes = 1, none = 2 };
enum class pool_strategy : std::uint8_t { first_responder = 0, distribute = 1 };
enum class pool_durability : std::uint8_t { quorum = 0, global = 1, direct = 2 };
enum class pool_loss : std::uint8_t { restore = 0, leave = 1, cancel = 2 };
enum class pool_cover : std::uint8_t { none = 0, on_loss = 1, each_fill = 2 };
enum class pool_wait : std::uint8_t { hold = 0, refuse = 1 };
enum class pool_predict : std::uint8_t { off = 0, advise = 1, act = 2 };

enum class price_use : std::uint8_t { none = 0, times = 1, per = 2 };

/// The amount of a hedge: that of the fill, times `times`, divided by `per`, and times or divided by the fill's price.
struct hedge_size {
  base::numeric times = base::numeric::whole(1);
  base::numeric per = base::numeric::whole(1);
  price_use price = price_use::none;

  friend bool operator==(const hedge_size&, const hedge_size&) = default;
};

/// Where a pool's fills in one instrument are hedged.
struct hedge_rule {
  std::string instrument;
  std::string to_pool;
  std::string to_instrument;
  hedge_size size{};
  base::numeric order_max{}; // 0: any amount goes in one order

  friend bool operator==(const hedge_rule&, const hedge_rule&) = default;
};

/// Connections that belong to the cluster: its master says on which nodes they run, and its log has their orders.
struct pool_config {
  std::vector<std::string> regions; // empty: all
  pool_balance balance = pool_balance::regions;
  std::uint32_t node_max = 30;
  std::uint32_t sessions_max = 16;
  bool rebalance = true;
  std::chrono::milliseconds lost_after{250};
  pool_strategy strategy = pool_strategy::first_responder;
  std::uint32_t part_lots = 1;
  pool_durability durability = pool_durability::quorum;
  pool_loss after_loss = pool_loss::restore;
  pool_wait when_unavailable = pool_wait::hold;
  pool_cover cover = pool_cover::none;
  std::string cover_instrument;                // empty: that of the position
  std::vector<hedge_rule> hedges{};            // no part of a pool's version in the log: see pool::hedge_tables
  pool_predict predict = pool_predict::advise; // likewise: each node's own setting counts for that node
  std::uint32_t spares = 0;                    // likewise
};

} // namespace cafnode::conf
