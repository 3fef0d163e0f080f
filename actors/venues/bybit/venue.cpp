#include "actors/venues/bybit/venue.hpp"

#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::bybit {

std::string channel_of(venues::market_feed feed, std::string_view instrument, bool) {
  using venues::market_feed;
  std::string name = feed == market_feed::ticker ? "tickers."
                     : feed == market_feed::book ? "orderbook.50."
                                                 : "publicTrade.";
  return name.append(instrument);
}

std::array<std::size_t, 2> load_of(venues::market_feed feed, std::string_view instrument,
                                   const venues::venue_settings& own) {
  const bool has_helper = feed == venues::market_feed::ticker && own.bybit.category == venues::bybit_category::spot;
  const auto helper = has_helper ? std::string_view{"orderbook.1."}.size() + instrument.size() : 0;
  return {channel_of(feed, instrument, false).size() + helper, 0};
}

std::string account_id_in(std::string_view result) {
  const auto answer = exact_json::parse_or_null(result);
  const auto& id = answer["userID"];
  return !id.is_string() && venues::whole_in(id) > 0 ? std::to_string(venues::whole_in(id)) : std::string{};
}

} // namespace cafnode::bybit
