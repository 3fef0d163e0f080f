#include "actors/venues/bybit/fields.hpp"
#include "actors/venues/bybit/venue.hpp"
#include "actors/venues/data_query.hpp"

#include <charconv>

namespace cafnode::bybit {

namespace {

using venues::data_call;
using venues::json::tree;

data_call category_call(std::string path, const venues::venue_settings& own) {
  return data_call{std::move(path)}.with("category", word_of(own.bybit.category));
}

/// A cursor comes escaped, and a read escapes its parameters.
std::string unescaped_cursor(std::string text) {
  for (auto at = text.find('%'); at != std::string::npos && at + 2 < text.size(); at = text.find('%', at + 1))
    if (unsigned byte = 0; std::from_chars(&text[at + 1], &text[at + 3], byte, 16).ptr == &text[at + 3])
      text.replace(at, 3, 1, static_cast<char>(byte));
  return text;
}

std::vector<data_call> stats_calls(const std::string& instrument, const venues::venue_settings& own) {
  return {category_call("/v5/market/tickers", own).with("symbol", instrument)};
}

bool read_stats(const tree& result, venues::instrument_stats& to) {
  const auto& row = result["list"].at(0);
  to.next_funding_ms = venues::whole_in(row["nextFundingTime"]);
  to.funding_rate = to.next_funding_ms != 0 ? venues::rounded_in(row["fundingRate"]) : std::nullopt;
  constexpr std::int64_t hours_max = 1'000;
  if (const auto hours = venues::whole_in(row["fundingIntervalHour"]);
      to.funding_rate && hours > 0 && hours < hours_max)
    to.funding_interval_ms = std::chrono::milliseconds{std::chrono::hours{hours}}.count();
  if (const auto both_sides =
          venues::rounded_in(row["openInterest"])) // it counts the long and the short of each contract
    to.open_interest = base::numeric::from_units(both_sides->units() / 2);
  return !row["symbol"].text.empty();
}

data_call candles_call(const venues::candle_query& wanted, std::int64_t /*now_ms*/, const venues::venue_settings& own) {
  return category_call("/v5/market/kline", own)
      .with("symbol", wanted.instrument)
      .with("interval", wanted.period.word == "1d" ? "D" : std::to_string(wanted.period.length.count()))
      .with("end", wanted.until_ms)
      .with("limit", wanted.count);
}

bool read_candles(const tree& result, const venues::venue_settings& own, std::vector<venues::candle>& to) {
  return read_candle_rows(result["list"], own.bybit.category == venues::bybit_category::inverse ? 6 : 5, to);
}

std::optional<data_call> log_call(const venues::funding_cursor& at, const venues::venue_settings& own) {
  if (at.part != 0 || own.bybit.category == venues::bybit_category::spot)
    return std::nullopt;
  return category_call("/v5/account/transaction-log", own)
      .with("startTime", at.from_ms)
      .with("endTime", at.until_ms)
      .with("limit", 50)
      .with("cursor", at.page);
}

std::optional<data_call> funding_call(const venues::funding_cursor& at, const venues::venue_settings& own) {
  return log_call(at, own).transform([](data_call call) { return call.with("type", "SETTLEMENT"); });
}

bool read_log(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  at.page = result["list"].items.empty() ? "" : unescaped_cursor(result["nextPageCursor"].text);
  return read_booking_rows(result["list"], {"id", "symbol", "currency", "change", "transactionTime"}, "type",
                           venues::bybit_bookings, to);
}

bool read_funding(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  at.page = result["list"].items.empty() ? "" : unescaped_cursor(result["nextPageCursor"].text);
  return read_payment_rows(result["list"], {"id", "symbol", "currency", "funding", "transactionTime"}, to);
}

std::string_view why_no_leverage(base::numeric /*leverage*/, const venues::venue_settings& own) {
  return own.bybit.category == venues::bybit_category::spot ? "a spot pair has no leverage" : "";
}

} // namespace

const venues::data_dialect dialect_of_data{&stats_calls,  &read_stats,   nullptr,          &candles_call, &read_candles,
                                           &funding_call, &read_funding, &why_no_leverage, &log_call,     &read_log};

} // namespace cafnode::bybit
