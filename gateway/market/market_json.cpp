#include "gateway/market/market_json.hpp"

#include "gateway/rpc/json_buffer.hpp"
#include "gateway/rpc/request.hpp"
#include "runtime/base/json_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace cafnode::gateway {

namespace {

using namespace std::string_view_literals;

constexpr std::array ticker_fields{
    std::pair{"bid"sv, &ticker_values::bid},    std::pair{"bid_amount"sv, &ticker_values::bid_amount},
    std::pair{"ask"sv, &ticker_values::ask},    std::pair{"ask_amount"sv, &ticker_values::ask_amount},
    std::pair{"last"sv, &ticker_values::last},  std::pair{"mark"sv, &ticker_values::mark},
    std::pair{"index"sv, &ticker_values::index}};

json_buffer& operator<<(json_buffer& out, const price_level& level) {
  return out << "[" << level.price << "," << level.amount << "]";
}

json_buffer& operator<<(json_buffer& out, const market_trade& trade) {
  return out << (trade.taker == venues::side::buy ? R"({"side":"buy","price":)" : R"({"side":"sell","price":)")
             << trade.price << R"(,"amount":)" << trade.amount << R"(,"number":)" << trade.number << R"(,"at_ms":)"
             << trade.at_ms << "}";
}

json_buffer& operator<<(json_buffer& out, const venues::candle& one) {
  return out << R"({"start_ms":)" << one.start_ms << R"(,"open":)" << one.open << R"(,"high":)" << one.high
             << R"(,"low":)" << one.low << R"(,"close":)" << one.close << R"(,"volume":)" << one.volume << "}";
}

template<class Item>
json_buffer& operator<<(json_buffer& out, const std::vector<Item>& items) {
  out << "[";
  for (const auto& each : items)
    (&each == items.data() ? out : out << ",") << each;
  return out << "]";
}

void write_members(json_buffer& out, const topic& of, const market_update& update) {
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
  } else if (of.name().kind != topic_kind::other) {
    out << "," << update.frame;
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
  json_buffer out;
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
  return kind == topic_kind::ticker    ? "ticker"
         : kind == topic_kind::book    ? "book"
         : kind == topic_kind::trades  ? "trades"
         : kind == topic_kind::stats   ? "stats"
         : kind == topic_kind::candles ? "candles"
                                       : "other";
}

void write_update(json_writer& out, const topic& of, const market_update& update) {
  json_buffer members;
  write_members(members, of, update);
  out.raw(members.take());
}

void write_stats(json_writer& out, const venues::instrument_stats& stats) {
  json_buffer members;
  members << R"("next_funding_ms":)";
  stats.next_funding_ms == 0 ? members << "null" : members << stats.next_funding_ms;
  members << R"(,"funding_interval_ms":)";
  stats.funding_interval_ms == 0 ? members << "null" : members << stats.funding_interval_ms;
  for (const auto& [name, figure] :
       {std::pair{"funding_rate"sv, stats.funding_rate}, std::pair{"open_interest"sv, stats.open_interest},
        std::pair{"mark_iv"sv, stats.mark_iv}, std::pair{"bid_iv"sv, stats.bid_iv}, std::pair{"ask_iv"sv, stats.ask_iv},
        std::pair{"underlying_price"sv, stats.underlying_price}, std::pair{"delta"sv, stats.delta},
        std::pair{"gamma"sv, stats.gamma}, std::pair{"vega"sv, stats.vega}, std::pair{"theta"sv, stats.theta},
        std::pair{"rho"sv, stats.rho}}) {
    members << ",\"" << name << "\":";
    figure ? members << *figure : members << "null";
  }
  out.raw(members.take());
}

void write_candles(json_writer& out, const std::vector<venues::candle>& candles) {
  json_buffer members;
  out.raw((members << R"("candles":)" << candles).take());
}

std::string market_notification(const topic& of, const market_news& news, bool with_frame, base::time_point now) {
  static const std::string plain_style = "native";
  if (news.update && news.missed == 0 && !with_frame)
    return news.update->text(plain_style, [&] { return update_notification(of, news, false, now); });
  if (news.update)
    return update_notification(of, news, with_frame, now);
  auto out = begin_notification("stale");
  out.open_object().field("channel", to_string(of.name().kind)).raw(of.json_members());
  out.field("reason", of.is_unknown() ? "unknown_instrument" : "not_live");
  return std::move(out.field("text", of.why_stale()).close_object().close_object()).take();
}

market_update read_update(const json& fields, base::moment received) {
  constexpr std::int64_t holds_max_ms = 60'000;
  market_update update{.received = received.steady, .received_ms = base::to_unix_ms(received.wall)};
  const auto holds_ms = std::clamp<std::int64_t>(whole_in<std::int64_t>(fields["mark_holds_ms"]), -1, holds_max_ms);
  update.mark_expires = received.steady + std::chrono::milliseconds{holds_ms};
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
