#include "actors/venues/binance/venue.hpp"

#include "actors/venues/wire/json_tree.hpp"

#include <algorithm>

namespace cafnode::binance {

std::string channel_of(venues::market_feed feed, std::string_view instrument, bool) {
  using venues::market_feed;
  std::string name{instrument};
  std::transform(name.begin(), name.end(), name.begin(),
                 [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
  return name.append(feed == market_feed::ticker ? "@ticker"
                     : feed == market_feed::book ? "@depth@100ms"
                                                 : "@aggTrade");
}

std::array<std::size_t, 2> load_of(venues::market_feed feed, std::string_view, const venues::venue_settings&) {
  if (feed == venues::market_feed::ticker)
    return {1, 2};
  return feed == venues::market_feed::book ? std::array<std::size_t, 2>{1, 0} : std::array<std::size_t, 2>{0, 1};
}

std::string account_id_in(std::string_view result) {
  const auto answer = exact_json::parse_or_null(result);
  const auto& alias = answer.at(0)["accountAlias"];
  return alias.is_string() ? alias.text.substr(0, 64) : std::string{};
}

} // namespace cafnode::binance
