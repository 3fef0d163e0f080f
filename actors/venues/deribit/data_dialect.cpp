#include "actors/venues/deribit/data_dialect.hpp"

#include <algorithm>

namespace cafnode::deribit {

namespace {

using venues::data_call;
using venues::json::tree;

constexpr std::array<std::string_view, 4> perpetual_currencies{"BTC", "ETH", "USDC", "USDT"};

const tree& stats_in_ticker(const tree& frame) {
  return frame["params"]["data"];
}

std::vector<data_call> stats_calls(const std::string& instrument, const venues::venue_settings& /*own*/) {
  return {data_call{"public/ticker"}.with("instrument_name", instrument)};
}

bool read_stats(const tree& result, venues::instrument_stats& to) {
  const auto& greeks = result["greeks"];
  to = {.funding_rate = venues::rounded_in(result["funding_8h"]),
        .open_interest = venues::rounded_in(result["open_interest"]),
        .mark_iv = venues::rounded_in(result["mark_iv"]),
        .bid_iv = venues::rounded_in(result["bid_iv"]),
        .ask_iv = venues::rounded_in(result["ask_iv"]),
        .underlying_price = venues::rounded_in(result["underlying_price"]),
        .delta = venues::rounded_in(greeks["delta"]),
        .gamma = venues::rounded_in(greeks["gamma"]),
        .vega = venues::rounded_in(greeks["vega"]),
        .theta = venues::rounded_in(greeks["theta"]),
        .rho = venues::rounded_in(greeks["rho"])};
  to.funding_interval_ms = to.funding_rate ? std::chrono::milliseconds{std::chrono::hours{8}}.count() : 0;
  return !result["instrument_name"].text.empty();
}

data_call candles_call(const venues::candle_query& wanted, std::int64_t /*now_ms*/,
                       const venues::venue_settings& /*own*/) {
  const auto span_ms = std::chrono::milliseconds{wanted.period.length}.count() * wanted.count;
  return data_call{"public/get_tradingview_chart_data"}
      .with("instrument_name", wanted.instrument)
      .with("start_timestamp", std::max<std::int64_t>(wanted.until_ms + 1 - span_ms, 0))
      .with("end_timestamp", wanted.until_ms)
      .with("resolution", wanted.period.word == "1d" ? "1D" : std::to_string(wanted.period.length.count()));
}

bool read_candles(const tree& result, const venues::venue_settings& /*own*/, std::vector<venues::candle>& to) {
  if (!result["ticks"].is_array() && result["status"].text != "no_data")
    return false;
  tree rows{tree::kind::array};
  for (std::size_t at = 0; at < result["ticks"].items.size(); ++at) {
    auto& row = rows.items.emplace_back(tree{tree::kind::array});
    for (const auto* column : {"ticks", "open", "high", "low", "close", "volume"})
      row.items.push_back(result[column].at(at));
  }
  return read_candle_rows(rows, 5, to);
}

std::optional<data_call> funding_call(const venues::funding_cursor& at, const venues::venue_settings& /*own*/) {
  if (at.part >= perpetual_currencies.size())
    return std::nullopt;
  // Funding accrues all the time, and is booked by the daily settlement.
  return data_call{"private/get_settlement_history_by_currency"}
      .with("currency", perpetual_currencies.at(at.part))
      .with("type", "settlement")
      .with("count", 200)
      .with("search_start_timestamp", at.until_ms)
      .with("continuation", at.page);
}

bool read_funding(const tree& result, venues::funding_cursor& at, std::vector<venues::funding_payment>& to) {
  const auto& rows = result["settlements"];
  const auto known = to.size();
  const bool is_read =
      read_payment_rows(rows, {"timestamp", "instrument_name", "currency", "funding", "timestamp"}, to);
  for (auto added = known; added < to.size(); ++added)
    to[added].currency = perpetual_currencies.at(at.part);
  at.page = result["continuation"].text;
  if (at.page == "none" || rows.items.empty() || venues::whole_in(rows.items.back()["timestamp"]) < at.from_ms)
    at.page.clear();
  return is_read;
}

/// One page for each currency, since Deribit allows only eight of these calls at once.
std::optional<data_call> log_call(const venues::funding_cursor& at, const venues::venue_settings& /*own*/) {
  if (at.part >= perpetual_currencies.size())
    return std::nullopt;
  return data_call{"private/get_transaction_log"}
      .with("currency", perpetual_currencies.at(at.part))
      .with("start_timestamp", at.from_ms)
      .with("end_timestamp", at.until_ms)
      .with("count", 250);
}

bool read_log(const tree& result, venues::funding_cursor& /*at*/, std::vector<venues::funding_payment>& to) {
  return read_booking_rows(result["logs"], {"id", "instrument_name", "currency", "change", "timestamp"}, "type",
                           venues::deribit_bookings, to);
}

data_call delivery_call(const std::string& currency, const std::string& page) {
  return data_call{"private/get_settlement_history_by_currency"}
      .with("currency", currency)
      .with("type", "delivery")
      .with("count", 200)
      .with("continuation", page);
}

bool read_deliveries(const tree& result, std::string& page, std::vector<venues::delivery>& to) {
  for (const auto& row : result["settlements"].items)
    // Its `index_price` is that of the coin, also for an option.
    if (const auto price = venues::rounded_in(row["mark_price"]); price && row["type"].text == "delivery")
      to.push_back({row["instrument_name"].text, *price, venues::whole_in(row["timestamp"])});
  page = result["continuation"].text == "none" ? "" : result["continuation"].text;
  return result["settlements"].is_array();
}

std::string_view why_no_leverage(base::numeric /*leverage*/, const venues::venue_settings& /*own*/) {
  return "Deribit has no setting for leverage: its margin follows the size of the position";
}

} // namespace

const venues::data_dialect dialect_of_data{&stats_calls,  &read_stats,   &stats_in_ticker, &candles_call,
                                           &read_candles, &funding_call, &read_funding,    &why_no_leverage,
                                           &log_call,     &read_log,     &delivery_call,   &read_deliveries};

} // namespace cafnode::deribit
