#include "sim/dialects/bybit/encode_market.hpp"

#include "sim/dialects/bybit/encode_account.hpp"
#include "sim/engine/number.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

std::string encode_levels(const symbol_row& on, const std::vector<book_level>& levels) {
  std::string text;
  for (const auto& [price, size] : levels)
    fmt::format_to(std::back_inserter(text), R"({}["{}","{}"])", text.empty() ? "" : ",", padded(price, on.tick),
                   size.is_zero() ? "0" : padded(size, on.qty_step));
  return text;
}

std::string encode_spot_instrument(const symbol_row& on) {
  const std::string most = on.qty_max.to_string();
  return fmt::format(
      R"({{"symbolId":{},"symbol":"{}","baseCoin":"{}","quoteCoin":"{}","innovation":"0","status":"Trading",)"
      R"("marginTrading":"none","stTag":"0","lotSizeFilter":{{"basePrecision":"{}",)"
      R"("quotePrecision":"0.0000001","minOrderQty":"{}","maxOrderQty":"{}","minOrderAmt":"{}",)"
      R"("maxOrderAmt":"8000000","maxLimitOrderQty":"{}","maxMarketOrderQty":"{}",)"
      R"("postOnlyMaxLimitOrderSize":"{}"}},"priceFilter":{{"tickSize":"{}"}},"riskParameters":{{)"
      R"("priceLimitRatioX":"0.015","priceLimitRatioY":"0.015"}},"symbolType":""}})",
      on.number + 1, on.symbol, on.base, on.quote, on.qty_step.to_string(), on.qty_step.to_string(), most,
      on.value_min.to_string(), most, most, most, on.tick.to_string());
}

} // namespace

std::string encode_book(const symbol_row& on, const book_view& book, std::uint64_t update, std::uint64_t seq) {
  return fmt::format(R"("s":"{}","b":[{}],"a":[{}],"u":{},"seq":{})", on.symbol, encode_levels(on, book.bids),
                     encode_levels(on, book.asks), update, seq);
}

ticker_fields fields_of(const ticker_row& row, bool with_best_prices) {
  const auto price = [&row](numeric value) { return padded(value, row.on->tick); };
  ticker_fields fields{{"lastPrice", price(row.last)},
                       {"prevPrice24h", price(row.open)},
                       {"price24hPcnt", divide(row.last - row.open, row.open).to_string()},
                       {"highPrice24h", price(row.high)},
                       {"lowPrice24h", price(row.low)},
                       {"turnover24h", row.turnover.to_string()},
                       {"volume24h", row.volume.to_string()}};
  const auto both_sides = row.open_interest + row.open_interest;
  if (row.on->group == category::spot)
    fields.emplace_back("usdIndexPrice", price(row.index));
  else
    fields.insert(fields.end(), {{"markPrice", price(row.mark)},
                                 {"indexPrice", price(row.index)},
                                 {"prevPrice1h", price(row.open)},
                                 {"openInterest", both_sides.to_string()},
                                 {"openInterestValue", value_of(*row.on, both_sides, row.mark).to_string()},
                                 {"singleOpenInterest", row.open_interest.to_string()},
                                 {"fundingIntervalHour", "8"},
                                 {"fundingCap", "0.005"},
                                 {"fundingRate", row.funding_rate.to_string()},
                                 {"nextFundingTime", std::to_string(row.next_funding_ms)},
                                 {"preOpenPrice", ""},
                                 {"preQty", ""},
                                 {"curPreListingPhase", ""}});
  if (with_best_prices)
    fields.insert(fields.end(), {{"bid1Price", price(row.bid.price)},
                                 {"bid1Size", row.bid.size.to_string()},
                                 {"ask1Price", price(row.ask.price)},
                                 {"ask1Size", row.ask.size.to_string()}});
  return fields;
}

std::string encode_ticker(const symbol_row& on, const ticker_fields& fields, const ticker_fields& before) {
  std::string text = fmt::format(R"({{"symbol":"{}")", on.symbol);
  for (std::size_t i = 0; i < fields.size(); ++i)
    if (i >= before.size() || before[i] != fields[i])
      fmt::format_to(std::back_inserter(text), R"(,"{}":"{}")", fields[i].first, fields[i].second);
  return text + '}';
}

std::string encode_instrument(const symbol_row& on, numeric market_qty_max, std::string_view status) {
  if (on.group == category::spot)
    return encode_spot_instrument(on);
  const std::string tick = padded(on.tick, numeric::scaled(1, 2));
  const std::string most = padded(on.qty_max, on.qty_step);
  return fmt::format(
      R"({{"symbol":"{}","symbolId":{},"contractType":"{}Perpetual","status":"{}","baseCoin":"{}",)"
      R"("quoteCoin":"{}","launchTime":"1585526400000","deliveryTime":"0","deliveryFeeRate":"",)"
      R"("priceScale":"2","leverageFilter":{{"minLeverage":"1","maxLeverage":"100.00","leverageStep":"0.01"}},)"
      R"("priceFilter":{{"minPrice":"{}","maxPrice":"1999999.00","tickSize":"{}"}},"lotSizeFilter":{{)"
      R"("maxOrderQty":"{}","minOrderQty":"{}","qtyStep":"{}","postOnlyMaxOrderQty":"{}","maxMktOrderQty":"{}",)"
      R"("minNotionalValue":"{}"}},"unifiedMarginTrade":true,"fundingInterval":480,"settleCoin":"{}",)"
      R"("copyTrading":"none","upperFundingRate":"0.005","lowerFundingRate":"-0.005","isPreListing":false,)"
      R"("preListingInfo":null,"riskParameters":{{"priceLimitRatioX":"0.015","priceLimitRatioY":"0.015"}},)"
      R"("symbolType":""}})",
      on.symbol, on.number + 1, on.group == category::linear ? "Linear" : "Inverse", status, on.base, on.quote, tick,
      tick, most, on.qty_step.to_string(), on.qty_step.to_string(), most, padded(market_qty_max, on.qty_step),
      on.value_min.to_string(), on.settle);
}

std::string encode_kline(const symbol_row& on, const candle& bar) {
  const bool is_inverse = on.group == category::inverse;
  return fmt::format(R"(["{}","{}","{}","{}","{}","{}","{}"])", bar.start_ms, bar.open.to_string(),
                     bar.high.to_string(), bar.low.to_string(), bar.close.to_string(),
                     (is_inverse ? bar.cost : bar.volume).to_string(),
                     (is_inverse ? bar.volume : bar.cost).to_string());
}

std::string encode_kline_event(const symbol_row& on, const candle& bar, std::string_view interval, std::int64_t at_ms) {
  const bool is_inverse = on.group == category::inverse;
  const std::int64_t end_ms = bar.start_ms + period_named(interval, intervals) - 1;
  return fmt::format(R"({{"start":{},"end":{},"interval":"{}","open":"{}","high":"{}","low":"{}","close":"{}",)"
                     R"("volume":"{}","turnover":"{}","confirm":{},"timestamp":{}}})",
                     bar.start_ms, end_ms, interval, bar.open.to_string(), bar.high.to_string(), bar.low.to_string(),
                     bar.close.to_string(), (is_inverse ? bar.cost : bar.volume).to_string(),
                     (is_inverse ? bar.volume : bar.cost).to_string(), at_ms > end_ms, at_ms);
}

} // namespace cafnode::sim::bybit
