#include "actors/venues/binance/venue.hpp"
#include "actors/venues/data_query.hpp"

#include <algorithm>

namespace cafnode::binance {

namespace {

using venues::data_call;
using venues::json::tree;

constexpr std::int64_t payments_per_page = 1000;

std::vector<data_call> stats_calls(const std::string& instrument, const venues::venue_settings& /*own*/) {
  return {data_call{"/fapi/v1/premiumIndex"}.with("symbol", instrument),
          data_call{"/fapi/v1/openInterest"}.with("symbol", instrument)};
}

bool read_stats(const tree& result, venues::instrument_stats& to) {
  if (const auto interest = venues::rounded_in(result["openInterest"]))
    to.open_interest = interest;
  if (const auto next_ms = venues::whole_in(result["nextFundingTime"]); next_ms != 0) {
    to.funding_rate = venues::rounded_in(result["lastFundingRate"]);
    to.next_funding_ms = next_ms;
  }
  return !result["symbol"].text.empty();
}

data_call candles_call(const venues::candle_query& wanted, std::int64_t /*now_ms*/,
                       const venues::venue_settings& /*own*/) {
  return data_call{"/fapi/v1/klines"}
      .with("symbol", wanted.instrument)
      .with("interval", wanted.period.word)
      .with("endTime", wanted.until_ms)
      .with("limit", wanted.count);
}

bool read_candles(const tree& result, const venues::venue_settings& /*own*/, std::vector<venues::candle>& to) {
  return read_candle_rows(result, 5, to);
}

/// It names no type, since a type that Binance adds would otherwise go unseen.
std::optional<data_call> funding_call(const venues::funding_cursor& at, const venues::venue_settings& /*own*/) {
  if (at.part != 0)
    return std::nullopt;
  return data_call{"/fapi/v1/income"}
      .with("startTime", at.page.empty() ? std::to_string(at.from_ms) : at.page)
      .with("endTime", at.until_ms)
      .with("limit", payments_per_page);
}

bool read_funding(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  const bool is_last = std::ssize(result.items) < payments_per_page;
  at.page = is_last ? "" : result.items.back()["time"].text;
  at.listed_until_ms = is_last ? at.until_ms : venues::whole_in(result.items.back()["time"]) - 1;
  return read_booking_rows(result, {"tranId", "symbol", "asset", "income", "time"}, "incomeType",
                           venues::binance_bookings, to);
}

std::string_view why_no_leverage(base::numeric leverage, const venues::venue_settings& /*own*/) {
  return leverage.ends_within(0) ? "" : "leverage at Binance is a whole number";
}

} // namespace

const venues::data_dialect dialect_of_data{&stats_calls,  &read_stats,   nullptr,       &candles_call,
                                           &read_candles, &funding_call, &read_funding, &why_no_leverage};

} // namespace cafnode::binance
