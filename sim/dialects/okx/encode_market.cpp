#include "sim/dialects/okx/encode_market.hpp"

#include "sim/dialects/common/request_params.hpp"
#include "sim/dialects/okx/json_text.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

template<class Side>
std::string encode_levels(const std::vector<book_level>& levels, const Side& resting) {
  std::string text;
  for (const auto& [price, size] : levels) {
    const auto found = resting.find(price);
    const std::size_t orders = size.is_zero() ? 0 : found == resting.end() ? 1 : found->second.queue.size();
    add_row(text, fmt::format(R"(["{}","{}","0","{}"])", price.to_string(), size.to_string(), orders));
  }
  return text;
}

std::string encode_listed(const instrument_row& on, std::string_view tick, numeric size_max, numeric market_size_max) {
  const auto contract = [&on](std::string_view text) { return on.is_spot() ? std::string_view{} : text; };
  const auto spot = [&on](std::string_view text) { return on.is_spot() ? text : std::string_view{}; };
  return object_of({{"instType", on.type},
                    {"instId", on.id},
                    {"uly", contract(on.family())},
                    {"instFamily", contract(on.family())},
                    {"baseCcy", spot(on.base)},
                    {"quoteCcy", spot(on.quote)},
                    {"settleCcy", contract(on.settle())},
                    {"ctVal", contract(on.contract_value.to_string())},
                    {"ctMult", contract("1")},
                    {"ctValCcy", contract(on.is_inverse() ? on.quote : on.base)},
                    {"ctType", contract(on.is_inverse() ? "inverse" : "linear")},
                    {"tickSz", tick},
                    {"lotSz", on.lot},
                    {"minSz", on.size_min},
                    {"maxLmtSz", size_max},
                    {"maxMktSz", market_size_max},
                    {"maxIcebergSz", "100000000.0000000000000000"},
                    {"maxTriggerSz", "100000000.0000000000000000"},
                    {"maxTwapSz", "100000000.0000000000000000"},
                    {"lever", on.is_spot() ? "10" : "100"},
                    {"state", "live"},
                    {"ruleType", "normal"},
                    {"category", "1"},
                    {"instCategory", "1"},
                    {"groupId", "1"},
                    {"listTime", "1611916828000"},
                    {"expTime", on.expires_ms == 0 ? "" : std::to_string(on.expires_ms)}},
                   "alias auctionEndTime contTdSwTime maxLmtAmt maxMktAmt maxStopSz openType optType preMktSwTime stk",
                   fmt::format(R"("instIdCode":{},"futureSettlement":false,"tradeQuoteCcyList":[{}],"upcChg":[])",
                               on.code, spot(quote(on.quote))));
}

} // namespace

std::string encode_instrument(const instrument_row& on, const listing& at, std::int64_t code_offset) {
  instrument_row shown = on;
  shown.code += code_offset;
  return encode_listed(shown, on.tick.to_string(), at.what.max_amount, at.what.max_market_amount);
}

std::string encode_fine_swap() {
  return encode_listed(
      {"SWAP", std::string{fine_swap}, 10999, "BABYDOGE", "USDT", whole(1'000'000'000), {}, whole(1), whole(1)},
      "0.0000000000000000001", whole(1'000'000), whole(1'000'000));
}

std::string encode_ticker(const instrument_row& on, const listing& at, std::int64_t at_ms) {
  const day_summary day = day_of(at);
  const auto best = [&at](side of, numeric value) { return at.book.has(of) ? value.to_string() : ""; };
  return object_of({{"instType", on.type},
                    {"instId", on.id},
                    {"last", day.last},
                    {"lastSz", on.size_min},
                    {"askPx", best(side::sell, at.book.best_price(side::sell))},
                    {"askSz", best(side::sell, at.book.best_amount(side::sell))},
                    {"bidPx", best(side::buy, at.book.best_price(side::buy))},
                    {"bidSz", best(side::buy, at.book.best_amount(side::buy))},
                    {"open24h", day.open},
                    {"high24h", day.high},
                    {"low24h", day.low},
                    {"sodUtc0", day.open},
                    {"sodUtc8", day.open},
                    {"volCcy24h", on.is_spot() ? day.cost : day.volume},
                    {"vol24h", divide(on.is_inverse() ? day.cost : day.volume, on.contract_value)},
                    {"ts", at_ms}});
}

std::string encode_trade(const instrument_row& on, const trade& made) {
  return object_of({{"instId", on.id},
                    {"tradeId", made.id},
                    {"px", made.price},
                    {"sz", made.amount},
                    {"side", name_of(made.direction)},
                    {"ts", made.at_ms},
                    {"count", "1"},
                    {"source", "0"}},
                   "", fmt::format(R"("seqId":{})", made.seq));
}

std::string encode_book(const book_view& levels, const listing& at, std::int64_t at_ms, std::string_view more) {
  return fmt::format(R"({{"asks":[{}],"bids":[{}],"ts":"{}"{}{}}})", encode_levels(levels.asks, at.book.asks()),
                     encode_levels(levels.bids, at.book.bids()), at_ms, more.empty() ? "" : ",", more);
}

std::string encode_funding_rate(const instrument_row& on, const listing& at, std::int64_t at_ms,
                                std::int64_t every_ms) {
  const std::int64_t every = std::max<std::int64_t>(every_ms, 1);
  return object_of({{"instType", on.type},
                    {"instId", on.id},
                    {"method", "current_period"},
                    {"fundingRate", at.funding_rate},
                    {"fundingTime", (at_ms / every + 1) * every},
                    {"nextFundingTime", (at_ms / every + 2) * every},
                    {"ts", at_ms}},
                   "nextFundingRate");
}

std::string encode_open_interest(const instrument_row& on, const listing& at, std::int64_t at_ms) {
  const numeric value = on.notional(at.open_interest, at.mark);
  return object_of({{"instType", on.type},
                    {"instId", on.id},
                    {"oi", at.open_interest},
                    {"oiCcy", divide(value, at.mark)},
                    {"oiUsd", value},
                    {"ts", at_ms}});
}

std::string encode_candle(const instrument_row& on, const candle& bar, bool is_final) {
  return fmt::format(R"(["{}","{}","{}","{}","{}","{}","{}","{}","{}"])", bar.start_ms, bar.open.to_string(),
                     bar.high.to_string(), bar.low.to_string(), bar.close.to_string(),
                     divide(on.is_inverse() ? bar.cost : bar.volume, on.contract_value).to_string(),
                     (on.is_spot() ? bar.cost : bar.volume).to_string(), bar.cost.to_string(), is_final ? 1 : 0);
}

} // namespace cafnode::sim::okx
