#pragma once

#include "actors/pool/plan/hedge_plan.hpp"
#include "trading/pools/order_router.hpp"

// What hedge rules and `pool.cover` both need of the node that places their orders.
namespace cafnode::pool {

/// Whether this node places the hedge orders of that pool: the HEDGE node if it has a connection of the pool, else
/// another node that has one. Only such a node reads the instrument list. Without any, the master watches.
[[nodiscard]] bool has_hedge_turn(const keeper_context& at, const std::string& pool);

/// What this node knows now of a hedge's market.
struct market_reading {
  std::shared_ptr<const orders::instrument_table> from{};
  std::shared_ptr<const orders::instrument_table> to{};
  hedge_market market{}; // points into the two
};

/// For fills of `from_pool` that are hedged in `instrument` of `to_pool`. Keeps the mark price wanted, if it can
/// matter. `from_instrument` is that of the fills, if there is only one.
[[nodiscard]] market_reading read_market(const keeper_context& at, const std::string& from_pool,
                                         const std::string& to_pool, const std::string& instrument,
                                         const std::string& from_instrument = {});

[[nodiscard]] session::place_order hedge_request(std::string id, const orders::order_terms& terms);

} // namespace cafnode::pool
