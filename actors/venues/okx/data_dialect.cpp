#include "actors/venues/data_query.hpp"
#include "actors/venues/okx/fields.hpp"
#include "actors/venues/okx/venue.hpp"

namespace cafnode::okx {

namespace {

using venues::data_call;
using venues::json::tree;

constexpr std::int64_t recent_candles = 1400; // of 1,440; older ones are in the history
constexpr std::chrono::milliseconds recent_bills = std::chrono::hours{6 * 24}; // of seven days

std::vector<data_call> stats_calls(const std::string& instrument, const venues::venue_settings& own) {
  std::vector<data_call> calls;
  if (own.okx.market == venues::okx_market::swap)
    calls.push_back(data_call{"/api/v5/public/funding-rate"}.with("instId", instrument));
  if (own.okx.market != venues::okx_market::spot)
    calls.push_back(
        data_call{"/api/v5/public/open-interest"}.with("instType", word_of(own.okx.market)).with("instId", instrument));
  return calls;
}

bool read_stats(const tree& result, venues::instrument_stats& to) {
  const auto& row = result.at(0);
  if (const auto interest = venues::rounded_in(row["oi"]))
    to.open_interest = interest;
  if (const auto rate = venues::rounded_in(row["fundingRate"])) {
    to.funding_rate = rate;
    to.next_funding_ms = venues::whole_in(row["fundingTime"]); // `nextFundingTime` is the one after that
    const auto later_ms = venues::whole_in(row["nextFundingTime"]);
    to.funding_interval_ms =
        to.next_funding_ms > 0 && later_ms > to.next_funding_ms ? later_ms - to.next_funding_ms : 0;
  }
  return !row["instId"].text.empty();
}

data_call candles_call(const venues::candle_query& wanted, std::int64_t now_ms, const venues::venue_settings& /*own*/) {
  const auto word = wanted.period.word;
  const auto back = std::chrono::milliseconds{now_ms - wanted.until_ms} / wanted.period.length + wanted.count;
  const auto bar = word == "1h" ? "1H" : word;
  return data_call{back <= recent_candles ? "/api/v5/market/candles" : "/api/v5/market/history-candles"}
      .with("instId", wanted.instrument)
      .with("bar", word == "1d" ? "1Dutc" : bar)
      .with("after", wanted.until_ms)
      .with("limit", wanted.count);
}

bool read_candles(const tree& result, const venues::venue_settings& own, std::vector<venues::candle>& to) {
  return read_candle_rows(result, own.okx.market == venues::okx_market::spot ? 5 : 6, to);
}

std::optional<data_call> log_call(const venues::funding_cursor& at, const venues::venue_settings& own) {
  if (at.part != 0 || own.okx.market == venues::okx_market::spot)
    return std::nullopt;
  const bool is_recent = at.now_ms - at.from_ms < recent_bills.count();
  // OKX does not say whether the ends of a span belong to it.
  return data_call{is_recent ? "/api/v5/account/bills" : "/api/v5/account/bills-archive"}
      .with("instType", word_of(own.okx.market))
      .with("begin", at.from_ms - 1)
      .with("end", at.until_ms + 1)
      .with("after", at.page);
}

std::optional<data_call> funding_call(const venues::funding_cursor& at, const venues::venue_settings& own) {
  if (own.okx.market != venues::okx_market::swap)
    return std::nullopt;
  return log_call(at, own).transform([](data_call call) { return call.with("type", "8"); });
}

bool read_log(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  constexpr std::size_t bills_per_page = 100;
  at.page = result.items.size() < bills_per_page ? "" : result.items.back()["billId"].text;
  return read_booking_rows(result, {"billId", "instId", "ccy", "balChg", "ts"}, "type", venues::okx_bookings, to);
}

bool read_funding(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  at.page = result.items.empty() ? "" : result.items.back()["billId"].text;
  return read_payment_rows(result, {"billId", "instId", "ccy", "pnl", "ts"}, to);
}

std::string_view why_no_leverage(base::numeric /*leverage*/, const venues::venue_settings& own) {
  return own.okx.market == venues::okx_market::spot ? "a spot pair has no leverage" : "";
}

} // namespace

const venues::data_dialect dialect_of_data{&stats_calls,  &read_stats,   nullptr,          &candles_call, &read_candles,
                                           &funding_call, &read_funding, &why_no_leverage, &log_call,     &read_log};

} // namespace cafnode::okx
