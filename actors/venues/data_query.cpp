#include "actors/venues/data_query.hpp"

#include "runtime/base/json_text.hpp"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace cafnode::venues {

namespace {

constexpr std::string_view unreadable_data = "the exchange's answer cannot be read";

void add_member(std::string& object, std::string_view key, const std::string& value) {
  object.insert(object.size() - 1, (object.size() > 2 ? "," : "") + base::json_string(key) + ':' + value);
}

} // namespace

data_call& data_call::with(std::string_view key, std::string_view text) {
  if (!text.empty())
    add_member(params, key, base::json_string(text));
  return *this;
}

data_call& data_call::with(std::string_view key, std::int64_t number) {
  add_member(params, key, std::to_string(number));
  return *this;
}

bool read_candle_rows(const json::tree& rows, std::size_t volume_column, std::vector<candle>& to) {
  for (const auto& row : rows.items) {
    const auto open = rounded_in(row.at(1));
    const auto high = rounded_in(row.at(2));
    const auto low = rounded_in(row.at(3));
    const auto close = rounded_in(row.at(4));
    const auto volume = rounded_in(row.at(volume_column));
    if (whole_in(row.at(0)) == 0 || !open || !high || !low || !close || !volume)
      return false;
    to.push_back({whole_in(row.at(0)), *open, *high, *low, *close, *volume});
  }
  return rows.is_array();
}

bool read_payment_row(const json::tree& row, const payment_keys& keys, std::vector<funding_payment>& to) {
  if (whole_in(row[keys.time]) == 0 || row[keys.id].text.empty())
    return false;
  const auto& instrument = row[keys.instrument].text;
  const auto amount = rounded_in(row[keys.amount]);
  // The payments of one moment may share the exchange's id.
  if (amount)
    to.push_back(
        {row[keys.id].text + '/' + instrument, instrument, row[keys.currency].text, *amount, whole_in(row[keys.time])});
  return amount || row[keys.amount].text.empty();
}

bool read_payment_rows(const json::tree& rows, const payment_keys& keys, std::vector<funding_payment>& to) {
  return rows.is_array() &&
         std::ranges::all_of(rows.items, [&](const json::tree& row) { return read_payment_row(row, keys, to); });
}

bool read_booking_rows(const json::tree& rows, const payment_keys& keys, std::string_view type_key,
                       std::span<const booking_word> words, std::vector<funding_payment>& to) {
  for (const auto& row : rows.items) {
    const auto& type = row[type_key].text;
    if (type.empty())
      return false;
    const auto word = std::ranges::find(words, type, &booking_word::word);
    const auto kind = word == words.end() ? booking_kind::fee : word->kind;
    if (row[keys.instrument].text.empty() || kind == booking_kind::elsewhere || kind == booking_kind::no_profit)
      continue;
    const auto known = to.size();
    if (!read_payment_row(row, keys, to))
      return false;
    if (word == words.end() && to.size() == known) // it may have moved the position, and no money
      to.push_back({row[keys.id].text, row[keys.instrument].text, {}, {}, whole_in(row[keys.time])});
    for (auto& payment : to | std::views::drop(known)) {
      payment.id += '/' + type; // an ID may be unique only within its type
      payment.is_fee = kind == booking_kind::fee;
      payment.unknown_word = word == words.end() ? type.substr(0, 64) : std::string{};
    }
  }
  return rows.is_array();
}

std::optional<data_call> stats_reading::next() const {
  return calls_.empty() ? std::nullopt : std::optional{calls_.front()};
}

std::string_view stats_reading::take(std::string_view answer) {
  calls_.erase(calls_.begin());
  return dialect_->read_stats(exact_json::parse_or_null(answer), stats_) ? "" : unreadable_data;
}

candle_reading::candle_reading(const data_dialect& dialect, venue_settings own, candle_query wanted,
                               std::int64_t now_ms)
    : dialect_{&dialect}, own_{std::move(own)}, wanted_{std::move(wanted)} {
  constexpr std::int64_t minute_ms = 60'000;
  const auto until_ms = wanted_.until_ms == 0 ? now_ms : std::min(wanted_.until_ms, now_ms);
  wanted_.until_ms = until_ms - until_ms % minute_ms + minute_ms - 1; // so that the reads of one minute are equal
  call_ = dialect.candles_call(wanted_, now_ms, own_);
}

std::string_view candle_reading::take(std::string_view answer) {
  call_.reset();
  if (!dialect_->read_candles(exact_json::parse_or_null(answer), own_, candles_))
    return unreadable_data;
  std::erase_if(candles_, [this](const candle& one) { return one.start_ms > wanted_.until_ms; });
  std::ranges::sort(candles_, {}, &candle::start_ms);
  candles_.erase(candles_.begin(), candles_.end() - std::min<std::int64_t>(std::ssize(candles_), wanted_.count));
  return {};
}

funding_reading::funding_reading(const data_dialect& dialect, venue_settings own, std::int64_t since_ms,
                                 std::int64_t now_ms)
    : dialect_{&dialect}, own_{std::move(own)} {
  const auto from_ms = std::clamp(since_ms, now_ms - std::chrono::milliseconds{age_max}.count(), now_ms - 1);
  at_ = {from_ms, std::min(from_ms + std::chrono::milliseconds{span_max}.count(), now_ms), now_ms};
  log_ = at_;
}

std::optional<data_call> funding_reading::next() const {
  if (auto call = dialect_->funding_call(at_, own_))
    return call;
  const bool has_log = dialect_->log_call != nullptr && at_.until_ms == at_.now_ms && log_pages_ < log_pages_max;
  return has_log ? dialect_->log_call(log_, own_) : std::nullopt;
}

bool funding_reading::skip() {
  if (dialect_->funding_call(at_, own_))
    return false;
  log_pages_ = log_pages_max;
  return true;
}

std::string_view funding_reading::take(std::string_view answer) {
  if (!dialect_->funding_call(at_, own_)) {
    ++log_pages_;
    if (!dialect_->read_log(exact_json::parse_or_null(answer), log_, payments_))
      log_.page.clear();
    log_.part += log_.page.empty() ? 1U : 0U;
    return {};
  }
  if (!dialect_->read_funding(exact_json::parse_or_null(answer), at_, payments_))
    return unreadable_data;
  if (++pages_ >= dated_pages_max && !at_.page.empty() && at_.listed_until_ms > at_.from_ms) {
    at_.until_ms = at_.listed_until_ms;
    at_.page.clear();
  }
  at_.part += at_.page.empty() ? 1U : 0U;
  return pages_ >= pages_max && dialect_->funding_call(at_, own_) ? "the list of funding payments has too many pages"
                                                                  : "";
}

funding_page funding_reading::result() const {
  auto all = payments_;
  std::erase_if(all, [this](const funding_payment& one) {
    return (one.amount.is_zero() && one.unknown_word.empty()) || one.at_ms < at_.from_ms || one.at_ms > at_.until_ms;
  });
  std::ranges::sort(all, {}, [](const funding_payment& one) { return std::tie(one.at_ms, one.id); });
  const auto is_same = [](const funding_payment& one, const funding_payment& other) { return one.id == other.id; };
  all.erase(std::unique(all.begin(), all.end(), is_same), all.end());
  return {std::move(all), at_.until_ms, at_.until_ms < at_.now_ms};
}

std::optional<data_call> delivery_reading::next() const {
  const bool has_all = page_.empty() || deliveries_.empty() || deliveries_.back().at_ms < since_ms_;
  if (dialect_->delivery_call == nullptr || (pages_ != 0 && has_all) || pages_ >= pages_max)
    return std::nullopt;
  return dialect_->delivery_call(currency_, page_);
}

std::string_view delivery_reading::take(std::string_view answer) {
  ++pages_;
  return dialect_->read_deliveries(exact_json::parse_or_null(answer), page_, deliveries_) ? "" : unreadable_data;
}

} // namespace cafnode::venues
