#pragma once

#include "actors/venues/bybit/subscriptions.hpp"

namespace cafnode::bybit {

/// Emits what a frame of the public lane says: books as a chain, tickers whole, trades.
void tell_market_news(connection& link, subscriptions& topics, const decoded_frame& frame);

/// A frame of this topic could not be read: what builds on it is wrong until a new snapshot comes.
void lose_market_news(connection& link, subscriptions& topics, std::string_view name);

} // namespace cafnode::bybit
