#include "sim/dialects/binance/encode_market.hpp"

#include "sim/dialects/common/request_params.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

constexpr std::int64_t day_ms = 86'400'000;

std::string encode_levels(const symbol_row& on, const std::vector<book_level>& levels) {
  std::string text;
  for (const auto& [price, size] : levels)
    add_row(text, fmt::format(R"(["{}","{}"])", padded(price, on.tick), padded(size, on.step)));
  return text;
}

std::size_t places_of(numeric step) {
  return step.to_string().size() - 2;
} // of 0.1, 0.01, ...

std::string encode_symbol(const symbol_row& on, const settings& options, std::int64_t band_permille) {
  const auto lots = [&on](std::string_view filter, numeric most) {
    return fmt::format(R"({{"stepSize":"{0}","filterType":"{1}","maxQty":"{2}","minQty":"{0}"}})", on.step.to_string(),
                       filter, most.to_string());
  };
  const auto market_qty_max =
      options.market_lots_max == 0 ? on.qty_max : numeric::from_units(on.step.units() * options.market_lots_max);
  return fmt::format(
      R"({{"symbol":"{0}","pair":"{0}","contractType":"PERPETUAL","deliveryDate":4133404800000,)"
      R"("onboardDate":1569398400000,"status":"TRADING","maintMarginPercent":"2.5000",)"
      R"("requiredMarginPercent":"5.0000","baseAsset":"{1}","quoteAsset":"{2}","marginAsset":"{2}",)"
      R"("pricePrecision":2,"quantityPrecision":{3},"baseAssetPrecision":8,"quotePrecision":8,)"
      R"("underlyingType":"COIN","underlyingSubType":["Layer-1"],"settlePlan":0,"triggerProtect":"0.0500",)"
      R"("liquidationFee":"0.012500","marketTakeBound":"0.05","filters":[{{"minPrice":"{4}","maxPrice":"4529764",)"
      R"("filterType":"PRICE_FILTER","tickSize":"{4}"}},{5},{6},{{"limit":{7},"filterType":"MAX_NUM_ORDERS"}},)"
      R"({{"notional":"{8}","filterType":"MIN_NOTIONAL"}},{{"multiplierDown":"{9}","multiplierUp":"{10}",)"
      R"("multiplierDecimal":"4","filterType":"PERCENT_PRICE"}}],"orderTypes":["LIMIT","MARKET",)"
      R"("STOP","STOP_MARKET","TAKE_PROFIT","TAKE_PROFIT_MARKET"],)"
      R"("timeInForce":["GTC","IOC","FOK","GTX"]}})",
      on.symbol, on.base, on.quote, places_of(on.step), padded(on.tick, numeric::scaled(1, 2)),
      lots("LOT_SIZE", on.qty_max), lots("MARKET_LOT_SIZE", market_qty_max), options.open_orders_max,
      options.notional_min, scale(whole(1), 1'000 - band_permille, 1'000).to_string(),
      scale(whole(1), 1'000 + band_permille, 1'000).to_string());
}

/// `keys` are those of the bid's price and size, and of the ask's.
std::string best_members(const market_state& now, const std::array<std::string_view, 4>& keys) {
  const order_book& book = now.at.book;
  return fmt::format(
      R"("{}":"{}","{}":"{}","{}":"{}","{}":"{}")", keys[0], padded(book.best_price(side::buy), now.on.tick), keys[1],
      padded(book.best_amount(side::buy), now.on.step), keys[2], padded(book.best_price(side::sell), now.on.tick),
      keys[3], padded(book.best_amount(side::sell), now.on.step));
}

/// The same for the figures of a day, which REST and the streams name differently. One without a key is left out.
std::string day_members(const market_state& now, const std::array<std::string_view, 10>& keys) {
  const day_summary day = day_of(now.at);
  numeric last_qty;
  now.at.trades.each([&last_qty](const trade& made) { last_qty = made.amount; });
  const std::array<numeric, 10> values{day.last - day.open,
                                       divide(scale(day.last - day.open, 100, 1), day.open),
                                       divide(day.cost, day.volume),
                                       day.last,
                                       last_qty,
                                       day.open,
                                       day.high,
                                       day.low,
                                       day.volume,
                                       day.cost};
  std::string text;
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (!keys.at(i).empty())
      add_row(text, fmt::format(R"("{}":"{}")", keys.at(i), values.at(i).to_string()));
  return text;
}

} // namespace

std::string encode_exchange_info(const std::vector<symbol_row>& symbols, const settings& options,
                                 std::int64_t band_permille, std::int64_t at_ms) {
  std::string listed;
  for (const symbol_row& each : symbols)
    add_row(listed, encode_symbol(each, options, band_permille));
  return fmt::format(
      R"({{"timezone":"UTC","serverTime":{},"futuresType":"U_MARGINED","rateLimits":[)"
      R"({{"rateLimitType":"REQUEST_WEIGHT","interval":"MINUTE","intervalNum":1,"limit":{}}},)"
      R"({{"rateLimitType":"ORDERS","interval":"MINUTE","intervalNum":1,"limit":{}}},)"
      R"({{"rateLimitType":"ORDERS","interval":"SECOND","intervalNum":10,"limit":{}}}],"exchangeFilters":[],)"
      R"("assets":[{{"asset":"USDT","marginAvailable":true,"autoAssetExchange":"-10000"}},)"
      R"({{"asset":"USDC","marginAvailable":true,"autoAssetExchange":"-10000"}}],"symbols":[{}]}})",
      at_ms, options.weight_per_minute, options.orders_per_minute, options.orders_per_10s, listed);
}

std::string encode_snapshot(const market_state& now, std::size_t depth) {
  const book_view book = best_levels(now.at.book, depth);
  return fmt::format(R"({{"lastUpdateId":{},"E":{},"T":{},"bids":[{}],"asks":[{}]}})", now.book_id, now.at_ms,
                     now.at_ms, encode_levels(now.on, book.bids), encode_levels(now.on, book.asks));
}

std::string encode_best_prices(const market_state& now) {
  return fmt::format(R"({{"symbol":"{}",{},"time":{},"lastUpdateId":{}}})", now.on.symbol,
                     best_members(now, {"bidPrice", "bidQty", "askPrice", "askQty"}), now.at_ms, now.book_id);
}

std::string encode_last_price(const market_state& now) {
  return fmt::format(R"({{"symbol":"{}","price":"{}","time":{}}})", now.on.symbol,
                     padded(day_of(now.at).last, now.on.tick), now.at_ms);
}

std::string encode_day(const market_state& now) {
  return fmt::format(R"({{"symbol":"{}",{},"openTime":{},"closeTime":{},"firstId":0,"lastId":0,"count":{}}})",
                     now.on.symbol,
                     day_members(now, {"priceChange", "priceChangePercent", "weightedAvgPrice", "lastPrice", "lastQty",
                                       "openPrice", "highPrice", "lowPrice", "volume", "quoteVolume"}),
                     now.at_ms - day_ms, now.at_ms, now.at.trade_seq);
}

std::string encode_premium_index(const market_state& now) {
  return fmt::format(
      R"({{"symbol":"{0}","markPrice":"{1}","indexPrice":"{2}","estimatedSettlePrice":"{2}","lastFundingRate":"{3}",)"
      R"("interestRate":"0.0001","nextFundingTime":{4},"time":{5}}})",
      now.on.symbol, now.at.mark.to_string(), now.at.index.to_string(), now.at.funding_rate.to_string(),
      now.next_funding_ms, now.at_ms);
}

std::string encode_depth_event(const market_state& now, const book_view& levels, std::uint64_t first_id,
                               std::uint64_t previous_id) {
  return fmt::format(R"({{"e":"depthUpdate","E":{},"T":{},"s":"{}","U":{},"u":{},"pu":{},"b":[{}],"a":[{}]}})",
                     now.at_ms, now.at_ms, now.on.symbol, first_id, now.book_id, previous_id,
                     encode_levels(now.on, levels.bids), encode_levels(now.on, levels.asks));
}

std::string encode_best_prices_event(const market_state& now) {
  return fmt::format(R"({{"e":"bookTicker","u":{},"s":"{}",{},"T":{},"E":{}}})", now.book_id, now.on.symbol,
                     best_members(now, {"b", "B", "a", "A"}), now.at_ms, now.at_ms);
}

std::string encode_day_event(const market_state& now, bool is_short) {
  if (is_short)
    return fmt::format(R"({{"e":"24hrMiniTicker","E":{},"s":"{}",{}}})", now.at_ms, now.on.symbol,
                       day_members(now, {"", "", "", "c", "", "o", "h", "l", "v", "q"}));
  return fmt::format(R"({{"e":"24hrTicker","E":{},"s":"{}",{},"O":{},"C":{},"F":0,"L":0,"n":{}}})", now.at_ms,
                     now.on.symbol, day_members(now, {"p", "P", "w", "c", "Q", "o", "h", "l", "v", "q"}),
                     now.at_ms - day_ms, now.at_ms, now.at.trade_seq);
}

std::string encode_mark_event(const market_state& now) {
  return fmt::format(R"({{"e":"markPriceUpdate","E":{0},"s":"{1}","p":"{2}","i":"{3}","P":"{3}","r":"{4}","T":{5}}})",
                     now.at_ms, now.on.symbol, now.at.mark.to_string(), now.at.index.to_string(),
                     now.at.funding_rate.to_string(), now.next_funding_ms);
}

std::string encode_trade_event(const market_state& now, const trade& made, bool is_aggregate) {
  const std::string size = padded(made.amount, now.on.step);
  const std::string own = is_aggregate ? fmt::format(R"("a":{0},"nq":"{1}","f":{0},"l":{0})", made.id, size)
                                       : fmt::format(R"("t":{},"X":"MARKET")", made.id);
  return fmt::format(R"({{"e":"{}","E":{},"s":"{}",{},"p":"{}","q":"{}","T":{},"m":{}}})",
                     is_aggregate ? "aggTrade" : "trade", now.at_ms, now.on.symbol, own,
                     padded(made.price, now.on.tick), size, made.at_ms, made.direction == side::sell);
}

std::string encode_open_interest(const market_state& now) {
  return fmt::format(R"({{"symbol":"{}","openInterest":"{}","time":{}}})", now.on.symbol,
                     padded(now.at.open_interest, now.on.step), now.at_ms);
}

std::string encode_kline(const candle& bar, std::int64_t span_ms) {
  return fmt::format(R"([{},"{}","{}","{}","{}","{}",{},"{}",{},"0","0","0"])", bar.start_ms, bar.open.to_string(),
                     bar.high.to_string(), bar.low.to_string(), bar.close.to_string(), bar.volume.to_string(),
                     bar.start_ms + span_ms - 1, bar.cost.to_string(), bar.trades);
}

std::string encode_kline_event(const market_state& now, const candle& bar, std::string_view interval) {
  const std::int64_t end_ms = bar.start_ms + period_named(interval, intervals) - 1;
  return fmt::format(R"({{"e":"kline","E":{},"s":"{}","k":{{"t":{},"T":{},"s":"{}","i":"{}","f":0,"L":0,"o":"{}",)"
                     R"("h":"{}","l":"{}","c":"{}","v":"{}","n":{},"x":{},"q":"{}","V":"0","Q":"0","B":"0"}}}})",
                     now.at_ms, now.on.symbol, bar.start_ms, end_ms, now.on.symbol, interval, bar.open.to_string(),
                     bar.high.to_string(), bar.low.to_string(), bar.close.to_string(), bar.volume.to_string(),
                     bar.trades, now.at_ms > end_ms, bar.cost.to_string());
}

} // namespace cafnode::sim::binance
