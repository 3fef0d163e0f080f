#pragma once

#include "actors/venues/booking_words.hpp"
#include "actors/venues/market_data.hpp"
#include "actors/venues/settings.hpp"
#include "actors/venues/wire/json_tree.hpp"

#include <initializer_list>
#include <span>
#include <utility>

/// Statistics, candles, funding payments and deliveries come by `machine::read`. A query here says what to read next,
/// and takes the answer. Pure.
namespace cafnode::venues {

/// The arguments of `machine::read`.
struct data_call {
  std::string method;
  std::string params = "{}";

  /// Adds a parameter. An empty text is left out.
  data_call& with(std::string_view key, std::string_view text);
  data_call& with(std::string_view key, std::int64_t number);
};

/// Where a list of funding payments stands.
struct funding_cursor {
  std::int64_t from_ms = 0;
  std::int64_t until_ms = 0;
  std::int64_t now_ms = 0;
  std::size_t part = 0;             // of an exchange that has several lists
  std::string page{};               // empty: the first
  std::int64_t listed_until_ms = 0; // of a list that begins with the oldest row: the pages so far have all until then
};

/// One venue's words for this data. A reader gives false if the answer has not the documented shape.
struct data_dialect {
  std::vector<data_call> (*stats_calls)(const std::string& instrument, const venue_settings& own) = nullptr;
  /// Adds what the answer to one of those calls says.
  bool (*read_stats)(const json::tree& result, instrument_stats& to) = nullptr;
  /// The part of a ticker's frame for `read_stats`. Null: the frames have no such part.
  const json::tree& (*stats_in_ticker)(const json::tree& frame) = nullptr;
  /// `until_ms` is set.
  data_call (*candles_call)(const candle_query& wanted, std::int64_t now_ms, const venue_settings& own) = nullptr;
  bool (*read_candles)(const json::tree& result, const venue_settings& own, std::vector<candle>& to) = nullptr;
  /// None: there is no such part.
  std::optional<data_call> (*funding_call)(const funding_cursor& at, const venue_settings& own) = nullptr;
  /// Sets `at.page` to the next page, or clears it.
  bool (*read_funding)(const json::tree& result, funding_cursor& at, std::vector<funding_payment>& to) = nullptr;
  /// Why this leverage cannot be set; empty: the exchange decides.
  std::string_view (*why_no_leverage)(base::numeric leverage, const venue_settings& own) = nullptr;
  /// Of all that the account has booked, the newest first. Null: `funding_call` has it all.
  std::optional<data_call> (*log_call)(const funding_cursor& at, const venue_settings& own) = nullptr;
  bool (*read_log)(const json::tree& result, funding_cursor& at, std::vector<funding_payment>& to) = nullptr;
  /// The newest first. Null: a delivery is a trade, and comes with the account's other trades.
  data_call (*delivery_call)(const std::string& currency, const std::string& page) = nullptr;
  /// Sets `page` to the next page, or clears it.
  bool (*read_deliveries)(const json::tree& result, std::string& page, std::vector<delivery>& to) = nullptr;
};

/// For dialects: rows that begin with the time, open, high, low and close.
bool read_candle_rows(const json::tree& rows, std::size_t volume_column, std::vector<candle>& to);

/// For dialects: the keys of a payment.
struct payment_keys {
  std::string_view id, instrument, currency, amount, time;
};

/// Rows with a blank amount are left out.
bool read_payment_row(const json::tree& row, const payment_keys& keys, std::vector<funding_payment>& to);
bool read_payment_rows(const json::tree& rows, const payment_keys& keys, std::vector<funding_payment>& to);

/// Takes the rows that name an instrument and count in its profit. One with a type that `words` lack is a fee with
/// that `unknown_word`.
bool read_booking_rows(const json::tree& rows, const payment_keys& keys, std::string_view type_key,
                       std::span<const booking_word> words, std::vector<funding_payment>& to);

// Each query has `next`, which gives none when it is done; `take`, which says why it has failed or is empty; and
// `result`.

class stats_reading {
public:
  stats_reading(const data_dialect& dialect, const venue_settings& own, const std::string& instrument)
      : dialect_{&dialect}, calls_{dialect.stats_calls(instrument, own)} {}

  [[nodiscard]] std::optional<data_call> next() const;
  [[nodiscard]] std::string_view take(std::string_view answer);

  [[nodiscard]] instrument_stats result() const { return stats_; }

private:
  const data_dialect* dialect_;
  std::vector<data_call> calls_; // that are left
  instrument_stats stats_;
};

class candle_reading {
public:
  candle_reading(const data_dialect& dialect, venue_settings own, candle_query wanted, std::int64_t now_ms);

  [[nodiscard]] std::optional<data_call> next() const { return call_; }

  [[nodiscard]] std::string_view take(std::string_view answer);

  [[nodiscard]] std::vector<candle> result() const { return candles_; }

private:
  const data_dialect* dialect_;
  venue_settings own_;
  candle_query wanted_;
  std::optional<data_call> call_;
  std::vector<candle> candles_;
};

class funding_reading {
public:
  static constexpr std::chrono::hours span_max{48};
  static constexpr std::chrono::hours age_max{89 * 24}; // what all exchanges keep
  static constexpr std::size_t pages_max = 32;
  static constexpr std::size_t dated_pages_max = 8; // of a list that the next reading can take up where this one ends

  /// The log has a row for each trade, so a busy account's is too long to read whole. Readings come often enough.
  static constexpr std::size_t log_pages_max = 4;

  funding_reading(const data_dialect& dialect, venue_settings own, std::int64_t since_ms, std::int64_t now_ms);

  [[nodiscard]] std::optional<data_call> next() const;
  [[nodiscard]] std::string_view take(std::string_view answer);

  /// The exchange has refused the call. True: it was the log's, which a key may lack the right for, and the funding
  /// counts without it.
  [[nodiscard]] bool skip();

  [[nodiscard]] funding_page result() const;

private:
  const data_dialect* dialect_;
  venue_settings own_;
  funding_cursor at_;
  std::size_t pages_ = 0;
  funding_cursor log_;
  std::size_t log_pages_ = 0;
  std::vector<funding_payment> payments_;
};

class delivery_reading {
public:
  static constexpr std::size_t pages_max = 128;

  delivery_reading(const data_dialect& dialect, std::string currency, std::int64_t since_ms)
      : dialect_{&dialect}, currency_{std::move(currency)}, since_ms_{since_ms} {}

  [[nodiscard]] std::optional<data_call> next() const;
  [[nodiscard]] std::string_view take(std::string_view answer);

  [[nodiscard]] std::vector<delivery> result() const { return deliveries_; }

private:
  const data_dialect* dialect_;
  std::string currency_;
  std::int64_t since_ms_;
  std::string page_;
  std::size_t pages_ = 0;
  std::vector<delivery> deliveries_;
};

} // namespace cafnode::venues
