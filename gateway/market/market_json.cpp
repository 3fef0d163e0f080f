#include "gateway/market/market_json.hpp"

#include "actors/risk/mark_board.hpp"
#include "gateway/rpc/request.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/base/numeric_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <utility>

namespace cafnode::gateway {

namespace {

using namespace std::string_view_literals;

constexpr std::array ticker_fields{
    std::pair{"bid"sv, &ticker_values::bid},    std::pair{"bid_amount"sv, &ticker_values::bid_amount},
    std::pair{"ask"sv, &ticker_values::ask},    std::pair{"ask_amount"sv, &ticker_values::ask_amount},
    std::pair{"last"sv, &ticker_values::last},  std::pair{"mark"sv, &ticker_values::mark},
    std::pair{"index"sv, &ticker_values::index}};

/// Writes the text of a tick. Its names are constants and its values digits, so nothing needs to be escaped.
/// A usual tick fits into the buffer, and so costs one allocation and no call into a library for each piece.
class tick_text {
public:
  [[gnu::always_inline]] tick_text& operator<<(std::string_view text) {
    if (has_room(text.size()))
      std::memcpy(&buffer_[std::exchange(used_, used_ + text.size())], text.data(), text.size());
    else
      spill(text);
    return *this;
  }

  tick_text& operator<<(std::integral auto number) {
    char* at = room_for_number();
    return written_to(std::to_chars(at, at + base::numeric_chars_max, number).ptr);
  }

  tick_text& operator<<(numeric number) {
    char* at = room_for_number();
    *at = '"';
    at = base::write_numeric(at + 1, number);
    *at = '"';
    return written_to(at + 1);
  }

  tick_text& operator<<(const price_level& level) { return *this << "[" << level.price << "," << level.amount << "]"; }

  tick_text& operator<<(const market_trade& trade) {
    return *this << (trade.taker == venues::side::buy ? R"({"side":"buy","price":)" : R"({"side":"sell","price":)")
                 << trade.price << R"(,"amount":)" << trade.amount << R"(,"number":)" << trade.number << R"(,"at_ms":)"
                 << trade.at_ms << "}";
  }

  template<class Item>
  tick_text& operator<<(const std::vector<Item>& items) {
    *this << "[";
    for (const auto& each : items)
      (&each == items.data() ? *this : *this << ",") << each;
    return *this << "]";
  }

  [[nodiscard]] std::string take() {
    spill({});
    return std::move(spilled_);
  }

private:
  [[nodiscard]] bool has_room(std::size_t bytes) const noexcept { return bytes < buffer_.size() - used_; }

  [[gnu::noinline]] void spill(std::string_view more) {
    spilled_.append(buffer_.data(), std::exchange(used_, 0)).append(more);
  }

  char* room_for_number() {
    if (!has_room(base::numeric_chars_max + 2)) // in quotes
      spill({});
    return &buffer_[used_];
  }

  tick_text& written_to(const char* end) noexcept {
    used_ = static_cast<std::size_t>(end - buffer_.data());
    return *this;
  }

  std::string spilled_;
  std::size_t used_ = 0;
  std::array<char, 512> buffer_{};
};

void write_members(tick_text& out, const topic& of, const market_update& update) {
  out << of.json_members() << R"(,"at_ms":)" << update.at_ms << R"(,"received_ms":)" << update.received_ms;
  if (of.name().kind == topic_kind::ticker) {
    for (const auto& [name, field] : ticker_fields) {
      out << ",\"" << name << "\":";
      (update.ticker.*field).is_zero() ? out << "null" : out << update.ticker.*field;
    }
    out << R"(,"quote_at_ms":)";
    update.quote_at_ms == 0 ? out << "null" : out << update.quote_at_ms;
    out << R"(,"mark_at_ms":)";
    update.mark_at_ms == 0 || update.ticker.mark.is_zero() ? out << "null" : out << update.mark_at_ms;
  } else if (of.name().kind == topic_kind::book) {
    out << (update.is_snapshot ? R"(,"snapshot":true,"change":)" : R"(,"snapshot":false,"change":)") << update.change_id
        << R"(,"bids":)" << update.levels.bids << R"(,"asks":)" << update.levels.asks;
  } else if (of.name().kind == topic_kind::trades) {
    out << R"(,"trades":)" << update.trades;
  }
}

numeric decimal_in(const json& value) {
  const auto read = numeric::parse(value.text);
  return read ? read.value() : numeric{};
}

template<class Number>
Number whole_in(const json& value) {
  Number number = 0;
  std::from_chars(value.text.data(), value.text.data() + value.text.size(), number);
  return number;
}

std::vector<price_level> levels_in(const json& list) {
  std::vector<price_level> levels;
  for (const auto& each : list.items)
    if (each.items.size() == 2)
      levels.push_back({decimal_in(each.items[0]), decimal_in(each.items[1])});
  return levels;
}

std::string update_notification(const topic& of, const market_news& news, bool with_frame, base::time_point now) {
  tick_text out;
  out << R"({"jsonrpc":"2.0","method":")" << to_string(of.name().kind) << R"(","params":{)";
  write_members(out, of, *news.update);
  if (of.name().kind == topic_kind::trades)
    out << R"(,"missed":)" << news.missed;
  if (with_frame && of.name().kind == topic_kind::ticker)
    out << R"(,"mark_holds_ms":)" << (news.update->mark_expires - now) / std::chrono::milliseconds{1};
  if (with_frame)
    out << R"(,"frame":)" << base::json_string(news.update->frame);
  return (out << "}}").take();
}

} // namespace

std::string_view to_string(topic_kind kind) noexcept {
  return kind == topic_kind::ticker   ? "ticker"
         : kind == topic_kind::book   ? "book"
         : kind == topic_kind::trades ? "trades"
                                      : "other";
}

void write_update(json_writer& out, const topic& of, const market_update& update) {
  tick_text members;
  write_members(members, of, update);
  out.raw(members.take());
}

std::string market_notification(const topic& of, const market_news& news, bool with_frame, base::time_point now) {
  static const std::string plain_style = "native";
  if (news.update && news.missed == 0 && !with_frame)
    return news.update->text(plain_style, [&] { return update_notification(of, news, false, now); });
  if (news.update)
    return update_notification(of, news, with_frame, now);
  auto out = begin_notification("stale");
  out.open_object().field("channel", to_string(of.name().kind)).field("exchange", of.exchange());
  out.field("instrument", of.name().name).field("reason", of.is_unknown() ? "unknown_instrument" : "not_live");
  return std::move(out.field("text", of.why_stale()).close_object().close_object()).take();
}

market_update read_update(const json& fields, base::moment received) {
  constexpr std::int64_t holds_max_ms = 60'000;
  market_update update{.received = received.steady, .received_ms = base::to_unix_ms(received.wall)};
  const auto& holds = fields["mark_holds_ms"]; // an older node does not say
  update.mark_expires =
      received.steady +
      (holds.is(json::kind::null)
           ? std::chrono::milliseconds{risk::mark_board::fresh_for}
           : std::chrono::milliseconds{std::clamp<std::int64_t>(whole_in<std::int64_t>(holds), -1, holds_max_ms)});
  update.quote_at_ms = whole_in<std::int64_t>(fields["quote_at_ms"]);
  update.mark_at_ms = whole_in<std::int64_t>(fields["mark_at_ms"]);
  update.at_ms = whole_in<std::int64_t>(fields["at_ms"]);
  update.missed = whole_in<std::uint64_t>(fields["missed"]);
  update.frame = fields["frame"].text;
  for (const auto& [name, field] : ticker_fields)
    update.ticker.*field = decimal_in(fields[name]);
  update.is_snapshot = fields["snapshot"].text == "true";
  update.change_id = whole_in<std::uint64_t>(fields["change"]);
  update.levels = {levels_in(fields["bids"]), levels_in(fields["asks"])};
  for (const auto& each : fields["trades"].items)
    update.trades.push_back({each["side"].text == "buy" ? venues::side::buy : venues::side::sell,
                             decimal_in(each["price"]), decimal_in(each["amount"]),
                             whole_in<std::uint64_t>(each["number"]), whole_in<std::int64_t>(each["at_ms"])});
  return update;
}

} // namespace cafnode::gateway
