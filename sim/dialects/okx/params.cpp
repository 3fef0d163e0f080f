#include "sim/dialects/okx/params.hpp"

#include <fmt/format.h>

#include <charconv>

namespace cafnode::sim::okx {

bool instrument_filter::takes(const instrument_row& on) const {
  return (type.empty() || type == "ANY" || type == on.type) && (family.empty() || family == on.family()) &&
         (ids.empty() || ("," + ids + ",").find("," + on.id + ",") != std::string::npos);
}

params::params(boost::json::object given)
    : request_params{std::move(given), [](std::string_view name, std::string_view) {
                       return api_status{51000, fmt::format("Parameter {} error", name)};
                     }} {}

void params::require(std::string_view name) {
  if (const auto* given = find(name); given == nullptr || given->is_null() || *given == "")
    refuse(50014, fmt::format("Parameter {} can not be empty.", name));
}

std::string params::identifier(std::string_view name, std::size_t length_max) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  const std::string_view given = text(name);
  if (given.size() <= length_max && given.find_first_not_of(allowed) == std::string_view::npos)
    return std::string{given};
  refuse_param(name);
  return {};
}

std::optional<std::uint64_t> params::long_id(std::string_view name) {
  const std::string_view given = text(name);
  if (given.empty())
    return std::nullopt;
  std::uint64_t value = 0;
  const auto [end, failed] = std::from_chars(given.data(), given.data() + given.size(), value);
  if (failed != std::errc{} || end != given.data() + given.size())
    refuse_param(name);
  return value;
}

const instrument_row* params::instrument_in(const backend& exchange, bool by_code) {
  require(by_code ? "instIdCode" : "instId");
  const instrument_row* on = by_code ? exchange.find(integer("instIdCode").value_or(0)) : exchange.find(text("instId"));
  if (on == nullptr)
    refuse(51001, "Instrument ID, Instrument ID code or Spread ID doesn't exist.");
  return on;
}

instrument_filter params::filter() {
  return {word("instType", {"", "SPOT", "MARGIN", "SWAP", "FUTURES", "OPTION", "EVENTS", "ANY"}, false),
          std::string{text(find("instFamily") != nullptr ? "instFamily" : "uly")}, std::string{text("instId")}};
}

order_row params::order_terms(const instrument_row& on) {
  for (const std::string_view name : {"tdMode", "side", "ordType", "sz"})
    require(name);
  order_row row{.on = &on, .label = identifier("clOrdId", 32), .tag = identifier("tag", 16)};
  row.is_buy = word("side", {"buy", "sell"}, true) == "buy";
  row.mode = word("tdMode", {"cross", "isolated", "cash"}, true);
  row.size = number("sz").value_or(numeric{});
  if (!text("stpMode").empty())
    row.on_self_match = self_match_named(word("stpMode", {"cancel_maker", "cancel_taker", "cancel_both"}, false));
  row.reduce_only = flag("reduceOnly");
  const std::string_view held = word("posSide", {"net", "long", "short"}, false);
  row.position_idx = on.is_spot() || held == "net" ? 0 : held == "long" ? 1 : 2;
  if (row.reduce_only && on.is_spot())
    refuse(51205, "Reduce Only is not available.");
  if (const auto* attached = find("attachAlgoOrds"); attached != nullptr && *attached != boost::json::array{})
    refuse(51000, "Parameter attachAlgoOrds error: it is not simulated");
  return row;
}

order_row params::new_order(const instrument_row& on, numeric mark) {
  order_row row = order_terms(on);
  row.type = word("ordType", {"limit", "post_only", "market", "ioc", "fok", "optimal_limit_ioc"}, true);
  if (row.has_price()) {
    require("px");
    row.price = number("px").value_or(numeric{});
  } else if (const std::string_view unit = text("tgtCcy");
             on.is_spot() && (unit.empty() ? row.is_buy : unit == "quote_ccy")) {
    row.size = floor_to(divide(row.size, mark), on.lot);
  }
  return row;
}

trigger_source params::price_type(const std::string& name) {
  const std::string_view given = word(name, {"last", "mark", "index"}, false);
  if (given == "last")
    return trigger_source::last_price;
  return given == "mark" ? trigger_source::mark_price : trigger_source::index_price;
}

/// A conditional order that has both legs keeps the stop-loss.
algo_row params::new_algo(const instrument_row& on) {
  if (!text("closeFraction").empty() || !text("advanceOrdType").empty() || flag("cxlOnClosePos"))
    refuse(51000, "Parameter error: closeFraction, advanceOrdType and cxlOnClosePos are not simulated");
  algo_row row{.on = &on, .label = identifier("algoClOrdId", 32), .order = order_terms(on)};
  row.order.label.clear();
  if (word("ordType", {"conditional", "trigger"}, true) == "conditional")
    row.leg = text("slTriggerPx").empty() ? "tp" : "sl";
  const std::string trigger = row.leg.empty() ? "triggerPx" : std::string{row.leg} + "TriggerPx";
  const std::string price = row.leg.empty() ? "orderPx" : std::string{row.leg} + "OrdPx";
  require(trigger);
  require(price);
  row.trigger_price = number(trigger).value_or(numeric{});
  row.trigger_by = price_type(trigger + "Type");
  if (text(price) == "-1")
    row.order.type = "market";
  else
    row.order.price = number(price).value_or(numeric{});
  if (on.is_spot())
    refuse(51000, "Parameter instId error: algo orders are not simulated on spot");
  return row;
}

edit_request params::algo_change(const algo_row& row, order_type type) {
  const std::string head = row.leg.empty() ? "new" : row.leg == "sl" ? "newSl" : "newTp";
  for (const std::string other : {"new", "newSl", "newTp"})
    if (other != head && !(text(other + "TriggerPx").empty() && text(other + "OrdPx").empty()))
      refuse(51526, "Take profit/Stop loss conditions cannot be added to or removed from stop orders.");
  edit_request asked;
  asked.amount = number("newSz");
  asked.trigger_price = number(head + "TriggerPx");
  if (!text(head + "TriggerPxType").empty())
    asked.trigger = price_type(head + "TriggerPxType");
  if (const std::string_view price = text(head + "OrdPx"); !price.empty()) {
    asked.type = stop_type(is_stop_loss(type), price != "-1");
    asked.price = price == "-1" ? numeric{} : number(head + "OrdPx");
  }
  if (!asked.amount && !asked.trigger_price && !asked.trigger && !asked.price)
    refuse(51500, "You must enter a price, quantity, or TP/SL");
  return asked;
}

} // namespace cafnode::sim::okx
