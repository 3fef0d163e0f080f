#include "actors/venues/okx/venue.hpp"

#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::okx {

std::string channel_of(venues::market_feed feed, std::string_view instrument, bool) {
  using venues::market_feed;
  std::string name = feed == market_feed::ticker ? "tickers." : feed == market_feed::book ? "books." : "trades.";
  return name.append(instrument);
}

std::string account_id_in(std::string_view result) {
  const auto answer = exact_json::parse_or_null(result);
  const auto& id = answer.at(0)["uid"];
  const bool is_id =
      id.is_string() && id.text.size() <= 32 && id.text.find_first_not_of("0123456789") == std::string::npos;
  return is_id ? id.text : std::string{};
}

} // namespace cafnode::okx
