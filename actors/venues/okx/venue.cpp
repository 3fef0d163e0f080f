#include "actors/venues/okx/venue.hpp"

#include <simdjson.h>

namespace cafnode::okx {

std::string channel_of(venues::market_feed feed, std::string_view instrument, bool) {
  using venues::market_feed;
  std::string name = feed == market_feed::ticker ? "tickers." : feed == market_feed::book ? "books." : "trades.";
  return name.append(instrument);
}

std::string account_id_in(std::string_view result) {
  simdjson::dom::parser parser;
  std::string_view id;
  const auto fault = parser.parse(result.data(), result.size()).at(0)["uid"].get(id);
  const bool is_id =
      fault == simdjson::SUCCESS && id.size() <= 32 && id.find_first_not_of("0123456789") == std::string_view::npos;
  return is_id ? std::string{id} : std::string{};
}

} // namespace cafnode::okx
