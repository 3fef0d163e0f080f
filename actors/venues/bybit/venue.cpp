#include "actors/venues/bybit/venue.hpp"

#include <simdjson.h>

#include <cstdint>

namespace cafnode::bybit {

std::string channel_of(venues::market_feed feed, std::string_view instrument, bool) {
  using venues::market_feed;
  std::string name = feed == market_feed::ticker ? "tickers."
                     : feed == market_feed::book ? "orderbook.50."
                                                 : "publicTrade.";
  return name.append(instrument);
}

std::string account_id_in(std::string_view result) {
  simdjson::dom::parser parser;
  std::int64_t id = 0;
  const auto fault = parser.parse(result.data(), result.size())["userID"].get(id);
  return fault == simdjson::SUCCESS && id > 0 ? std::to_string(id) : std::string{};
}

} // namespace cafnode::bybit
