#include "gateway/market/market_json.hpp"

#include "gateway/rpc/request.hpp"

#include <array>
#include <charconv>

namespace cafnode::gateway {

namespace {

constexpr std::array ticker_fields{
    std::pair{"bid", &ticker_values::bid},    std::pair{"bid_amount", &ticker_values::bid_amount},
    std::pair{"ask", &ticker_values::ask},    std::pair{"ask_amount", &ticker_values::ask_amount},
    std::pair{"last", &ticker_values::last},  std::pair{"mark", &ticker_values::mark},
    std::pair{"index", &ticker_values::index}};

void write_levels(json_writer& out, std::string_view name, const std::vector<price_level>& levels) {
  out.key(name).open_array();
  for (const auto& each : levels)
    out.open_array().value(each.price.to_string()).value(each.amount.to_string()).close_array();
  out.close_array();
}

decimal decimal_in(const json& value) {
  const auto read = decimal::parse(value.text);
  return read ? read.value() : decimal{};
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

std::string update_notification(const topic& of, const market_news& news, bool with_frame) {
  auto out = begin_notification(to_string(of.name().kind));
  write_update(out.open_object(), of, *news.update);
  if (of.name().kind == topic_kind::trades)
    out.field("missed", news.missed);
  if (with_frame)
    out.field("frame", news.update->frame);
  return std::move(out.close_object().close_object()).take();
}

} // namespace

std::string_view to_string(topic_kind kind) noexcept {
  return kind == topic_kind::ticker   ? "ticker"
         : kind == topic_kind::book   ? "book"
         : kind == topic_kind::trades ? "trades"
                                      : "other";
}

void write_update(json_writer& out, const topic& of, const market_update& update) {
  out.field("exchange", of.exchange()).field("instrument", of.name().name).field("at_ms", update.at_ms);
  if (of.name().kind == topic_kind::ticker) {
    for (const auto& [name, field] : ticker_fields)
      (update.ticker.*field).is_zero() ? out.key(name).null() : out.field(name, (update.ticker.*field).to_string());
  } else if (of.name().kind == topic_kind::book) {
    out.field("snapshot", update.is_snapshot).field("change", update.change_id);
    write_levels(out, "bids", update.levels.bids);
    write_levels(out, "asks", update.levels.asks);
  } else if (of.name().kind == topic_kind::trades) {
    out.key("trades").open_array();
    for (const auto& each : update.trades) {
      out.open_object()
          .field("side", each.taker == venues::side::buy ? "buy" : "sell")
          .field("price", each.price.to_string());
      out.field("amount", each.amount.to_string())
          .field("number", each.number)
          .field("at_ms", each.at_ms)
          .close_object();
    }
    out.close_array();
  }
}

std::string market_notification(const topic& of, const market_news& news, bool with_frame) {
  static const std::string plain_style = "native";
  if (news.update && news.missed == 0 && !with_frame)
    return news.update->text(plain_style, [&] { return update_notification(of, news, false); });
  if (news.update)
    return update_notification(of, news, with_frame);
  auto out = begin_notification("stale");
  out.open_object().field("channel", to_string(of.name().kind)).field("exchange", of.exchange());
  out.field("instrument", of.name().name).field("reason", of.is_unknown() ? "unknown_instrument" : "not_live");
  return std::move(out.field("text", of.why_stale()).close_object().close_object()).take();
}

market_update read_update(const json& fields) {
  market_update update;
  update.at_ms = whole_in<std::int64_t>(fields["at_ms"]);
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
