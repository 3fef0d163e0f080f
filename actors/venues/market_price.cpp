#include "actors/venues/market_price.hpp"

#include <simdjson.h>

namespace cafnode::venues {

namespace {

/// Some exchanges write their numbers in quotes. Zero: there is none.
base::numeric ticker_number(const simdjson::padded_string& json, std::string_view pointer) {
  simdjson::ondemand::parser parser;
  simdjson::ondemand::document document;
  simdjson::ondemand::value value;
  if (pointer.empty() || parser.iterate(json).get(document) != simdjson::SUCCESS ||
      document.at_pointer(pointer).get(value) != simdjson::SUCCESS)
    return {};
  constexpr std::string_view around = "\" \t\r\n";
  const std::string_view token = value.raw_json_token();
  const auto first = token.find_first_not_of(around);
  if (first == std::string_view::npos)
    return {};
  const auto number = base::numeric::parse_rounded(token.substr(first, token.find_last_not_of(around) + 1 - first));
  return number ? number.value() : base::numeric{};
}

} // namespace

market_price market_price_in(const ticker_query& asked, std::string_view result) {
  const simdjson::padded_string json{result};
  market_price found{.band_low = ticker_number(json, asked.band_low),
                     .band_high = ticker_number(json, asked.band_high)};
  for (const auto pointer : asked.prices)
    if (const auto price = ticker_number(json, pointer);
        price > base::numeric{} && (found.lowest.is_zero() || price < found.lowest))
      found.lowest = price;
  return found;
}

} // namespace cafnode::venues
