#pragma once

#include "actors/venues/market_data.hpp"
#include "gateway/market/topic.hpp"
#include "gateway/rpc/json.hpp"

#include <optional>
#include <string>

namespace cafnode::gateway {

// Market data in the native API's words, which nodes also use to relay it. Pure.

[[nodiscard]] std::string_view to_string(topic_kind kind) noexcept;

/// The members of a ticker, a book or a list of trades.
void write_update(json_writer& out, const topic& of, const market_update& update);

// These write members into an object that is open.
void write_stats(json_writer& out, const venues::instrument_stats& stats);
void write_candles(json_writer& out, const std::vector<venues::candle>& candles);

/// The notification for these news. `with_frame`: for another node, which needs the exchange's own frame too,
/// and how long from `now` a mark price holds.
[[nodiscard]] std::string market_notification(const topic& of, const market_news& news, bool with_frame,
                                              base::time_point now = {});

/// What `write_update` has written.
[[nodiscard]] market_update read_update(const json& fields, base::moment received);

} // namespace cafnode::gateway
