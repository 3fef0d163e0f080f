#include "actors/venues/market_price.hpp"

#include "actors/venues/wire/exact_number.hpp"
#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::venues {

namespace {

/// Some exchanges write their numbers in quotes. Zero: there is none.
base::numeric ticker_number(const json::tree& ticker, std::string_view pointer) {
  if (pointer.empty())
    return {};
  const auto* value = &ticker;
  while (!pointer.empty()) {
    pointer.remove_prefix(1);
    const auto step = pointer.substr(0, pointer.find('/'));
    pointer.remove_prefix(step.size());
    const auto index = parse_whole(step);
    value = value->is_array() && index ? &value->at(static_cast<std::size_t>(*index)) : &(*value)[step];
  }
  return rounded_in(*value).value_or(base::numeric{});
}

} // namespace

market_price market_price_in(const ticker_query& asked, std::string_view result) {
  const auto ticker = exact_json::parse_or_null(result);
  market_price found{.band_low = ticker_number(ticker, asked.band_low),
                     .band_high = ticker_number(ticker, asked.band_high)};
  for (const auto pointer : asked.prices)
    if (const auto price = ticker_number(ticker, pointer);
        price > base::numeric{} && (found.lowest.is_zero() || price < found.lowest))
      found.lowest = price;
  return found;
}

} // namespace cafnode::venues
