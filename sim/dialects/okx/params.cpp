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

order_row params::new_order(const instrument_row& on, numeric mark) {
  for (const std::string_view name : {"tdMode", "side", "ordType", "sz"})
    require(name);
  order_row row{.on = &on, .label = identifier("clOrdId", 32), .tag = identifier("tag", 16)};
  row.is_buy = word("side", {"buy", "sell"}, true) == "buy";
  row.type = word("ordType", {"limit", "post_only", "market", "ioc", "fok", "optimal_limit_ioc"}, true);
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
  if (row.has_price()) {
    require("px");
    row.price = number("px").value_or(numeric{});
  } else if (const std::string_view unit = text("tgtCcy");
             on.is_spot() && (unit.empty() ? row.is_buy : unit == "quote_ccy")) {
    row.size = floor_to(divide(row.size, mark), on.lot);
  }
  return row;
}

} // namespace cafnode::sim::okx
