#pragma once

#include "actors/venues/binance/rest_client.hpp"

#include <functional>
#include <string>

namespace cafnode::binance {

/// `request` is left 0.
using fills_handler = std::function<void(venues::fills_listed, std::optional<venues::request_failed>)>;

// Each calls `done` once, as `rest_client::ask` does.

/// One page of a symbol's trades, the oldest first. Binance's trades have no labels, so those are taken from their
/// orders; a trade whose order cannot be found may be anybody's, and counts as unreadable.
/// Binance lists no trades without a symbol. The page then has the account's fees and profits, as trades of which only
/// the symbol and the time are known.
void read_trades_since(rest_client& rest, std::string symbol, std::int64_t since_ms, fills_handler done);

/// The trades of an order: those of the last seven days, or with `is_old` all that Binance still has.
void read_trades_of(rest_client& rest, const venues::order_ref& order, bool is_old, fills_handler done);

} // namespace cafnode::binance
