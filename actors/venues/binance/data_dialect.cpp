#include "actors/venues/binance/venue.hpp"
#include "actors/venues/data_query.hpp"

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

// The second is the clearance fee of a liquidation, which is no part of its trades' commission.
constexpr std::array<std::string_view, 2> income_types{"FUNDING_FEE", "INSURANCE_CLEAR"};

std::optional<data_call> funding_call(const venues::funding_cursor& at, const venues::venue_settings& /*own*/) {
  if (at.part >= income_types.size())
    return std::nullopt;
  return data_call{"/fapi/v1/income"}
      .with("incomeType", income_types.at(at.part))
      .with("startTime", at.page.empty() ? std::to_string(at.from_ms) : at.page)
      .with("endTime", at.until_ms)
      .with("limit", payments_per_page);
}

bool read_funding(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  at.page = std::ssize(result.items) < payments_per_page ? "" : result.items.back()["time"].text;
  const auto known = to.size();
  const bool is_read = read_payment_rows(result, {"tranId", "symbol", "asset", "income", "time"}, to);
  for (auto added = known; added < to.size() && at.part != 0; ++added) {
    to[added].is_fee = true;
    to[added].id += "/fee"; // an ID is unique only within its type
  }
  return is_read;
}

std::string_view why_no_leverage(base::numeric leverage, const venues::venue_settings& /*own*/) {
  return leverage.ends_within(0) ? "" : "leverage at Binance is a whole number";
}

} // namespace

const venues::data_dialect dialect_of_data{&stats_calls,  &read_stats,   nullptr,       &candles_call,
                                           &read_candles, &funding_call, &read_funding, &why_no_leverage};

} // namespace cafnode::binance
