#include "sim/dialects/bybit/order_params.hpp"

namespace cafnode::sim::bybit {

namespace {

bool is_label(std::string_view text) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
  return text.size() <= 36 && text.find_first_not_of(allowed) == std::string_view::npos;
}

void read_trigger(params& given, order_row& row) {
  const auto price = given.number("triggerPrice");
  if (!price)
    return;
  if (row.on->group == category::spot)
    return given.refuse("triggerPrice is not simulated on spot");
  const std::int64_t direction = given.integer("triggerDirection").value_or(0);
  if (direction != 1 && direction != 2)
    return given.refuse("triggerDirection must be 1 or 2");
  row.status = "Untriggered";
  row.trigger_price = *price;
  row.trigger_direction = static_cast<int>(direction);
  row.trigger_by = read_trigger_by(given).value_or(trigger_source::last_price);
  row.closes_on_trigger = given.flag("closeOnTrigger");
  row.reduce_only = row.reduce_only || row.closes_on_trigger;
}

} // namespace

const symbol_row* read_symbol(params& given, const backend& exchange) {
  const category group = given.group();
  const symbol_row* on = exchange.find(group, given.text("symbol"));
  if (on == nullptr)
    given.refuse("symbol invalid");
  return on;
}

order_row read_new_order(params& given, const symbol_row& on, numeric mark) {
  order_row row{.on = &on, .label = std::string{given.text("orderLinkId")}};
  if (!is_label(row.label))
    given.refuse("orderLinkId must be at most 36 letters, digits, - and _");
  row.is_buy = given.word("side", {"Buy", "Sell"}, true) == "Buy";
  row.is_market = given.word("orderType", {"Limit", "Market"}, true) == "Market";
  row.time_in_force = given.word("timeInForce", {"GTC", "IOC", "FOK", "PostOnly"}, false);
  row.on_self_match =
      self_match_named(given.word("smpType", {"None", "CancelMaker", "CancelTaker", "CancelBoth"}, false));
  row.reduce_only = given.flag("reduceOnly") && on.group != category::spot;
  row.position_idx = static_cast<int>(std::clamp<std::int64_t>(given.integer("positionIdx").value_or(0), -1, 3));
  row.qty = given.number("qty").value_or(numeric{});
  for (const std::string_view name : {"takeProfit", "stopLoss"})
    if (!given.text(name).empty())
      given.refuse(std::string{name} + " is not simulated");
  read_trigger(given, row);
  if (!row.is_market) {
    row.price = given.number("price").value_or(numeric{});
    return row;
  }
  row.time_in_force = "IOC";
  const std::string_view unit = given.text("marketUnit");
  if (on.group == category::spot && (unit.empty() ? row.is_buy : unit == "quoteCoin"))
    row.qty = floor_to(divide(row.qty, mark), on.qty_step);
  return row;
}

std::optional<trigger_source> read_trigger_by(params& given) {
  const std::string_view word = given.word("triggerBy", {"", "LastPrice", "MarkPrice", "IndexPrice"}, false);
  if (word.empty())
    return std::nullopt;
  if (word == "LastPrice")
    return trigger_source::last_price;
  return word == "MarkPrice" ? trigger_source::mark_price : trigger_source::index_price;
}

order_request request_of(const order_row& row, listing& at) {
  order_request asked;
  asked.at = &at;
  asked.direction = row.is_buy ? side::buy : side::sell;
  asked.type = row.is_market ? order_type::market : order_type::limit;
  if (row.is_stop())
    asked.type = stop_type(row.is_buy == (row.trigger_direction == 1), !row.is_market);
  asked.trigger_price = row.trigger_price;
  asked.trigger = row.trigger_by;
  if (row.time_in_force == "IOC" || row.time_in_force == "FOK")
    asked.tif = row.time_in_force == "IOC" ? time_in_force::immediate_or_cancel : time_in_force::fill_or_kill;
  asked.amount = row.qty;
  asked.price = row.price;
  asked.label = row.label;
  asked.post_only = asked.reject_post_only = row.time_in_force == "PostOnly";
  asked.on_self_match = row.on_self_match;
  asked.reduce_only = row.reduce_only && row.position_idx == 0; // the engine knows only the net position
  return asked;
}

bool symbol_filter::takes(const symbol_row& on) const {
  if (on.group != group)
    return false;
  if (!symbol.empty())
    return on.symbol == symbol;
  return !base.empty() ? on.base == base : settle.empty() || on.settle == settle;
}

symbol_filter read_filter(params& given, const backend& exchange) {
  symbol_filter filter{given.group(), std::string{given.text("symbol")}, std::string{given.text("baseCoin")},
                       std::string{given.text("settleCoin")}};
  if (!filter.symbol.empty() && exchange.find(filter.group, filter.symbol) == nullptr)
    given.refuse("symbol invalid");
  return filter;
}

} // namespace cafnode::sim::bybit
