#include "sim/dialects/binance/order_params.hpp"

#include "sim/dialects/binance/errors.hpp"

#include <algorithm>

namespace cafnode::sim::binance {

namespace {

constexpr std::string_view alphanumerics = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

/// One of `words`, as the literal; another word gets `code`.
std::string_view read_word(request_params& given, std::string_view name, std::initializer_list<std::string_view> words,
                           int code) {
  if (const std::string_view text = given.text(name); !text.empty() && std::ranges::count(words, text) == 0)
    refuse_with(given, code);
  return given.word(name, words, true);
}

numeric read_required(request_params& given, std::string_view name) {
  const auto read = given.number(name);
  if (!read)
    given.refuse_param(name);
  return read.value_or(numeric{});
}

bool is_label(std::string_view text) {
  const auto is_allowed = [](char letter) {
    return alphanumerics.find(letter) != std::string_view::npos ||
           std::string_view{".:/_-"}.find(letter) != std::string_view::npos;
  };
  return text.size() <= 36 && std::ranges::all_of(text, is_allowed);
}

void read_type(request_params& given, order_row& row) {
  const std::string_view type = given.text("type");
  if (type.starts_with("STOP") || type.starts_with("TAKE_PROFIT") || type == "TRAILING_STOP_MARKET")
    refuse_with(given, -4120);
  row.type = read_word(given, "type", {"LIMIT", "MARKET"}, -1116);
  if (row.type == "LIMIT") {
    row.time_in_force = read_word(given, "timeInForce", {"GTC", "IOC", "FOK", "GTX"}, -1115);
    row.price = read_required(given, "price");
    return;
  }
  for (const std::string name : {"price", "timeInForce"})
    if (!given.text(name).empty())
      given.refuse(-1106, "Parameter '" + lower_case(name) + "' sent when not required.");
}

/// What plain and algo orders have in common.
void read_terms(request_params& given, order_row& row, bool is_hedged) {
  row.qty = read_required(given, "quantity");
  row.on_self_match = self_match_named(
      given.word("selfTradePreventionMode", {"NONE", "EXPIRE_MAKER", "EXPIRE_TAKER", "EXPIRE_BOTH"}, false));
  row.reduce_only = given.flag("reduceOnly");
  const std::string_view held = given.word("positionSide", {"BOTH", "LONG", "SHORT"}, false);
  row.position_idx = held == "BOTH" ? 0 : held == "LONG" ? 1 : 2;
  if (!is_label(row.label))
    refuse_with(given, -4015);
  if (is_hedged == (row.position_idx == 0))
    refuse_with(given, -4061);
  if (is_hedged && row.reduce_only)
    refuse_with(given, -1106);
}

} // namespace

const account_records::order_record* order_name::find_in(const account_records& records) const {
  const auto* found = id.empty() ? records.with_label(label) : records.with_id(*on, id);
  return found != nullptr && found->row.latest().on == on ? found : nullptr;
}

order_row read_new_order(request_params& given, const backend& exchange, bool is_hedged) {
  order_row row{.on = exchange.read_symbol(given), .label = std::string{given.text("newClientOrderId")}};
  row.is_buy = read_word(given, "side", {"BUY", "SELL"}, -1117) == "BUY";
  read_type(given, row);
  read_terms(given, row, is_hedged);
  return row;
}

algo_row read_new_algo(request_params& given, const backend& exchange, bool is_hedged) {
  algo_row row{.on = exchange.read_symbol(given), .label = std::string{given.text("clientAlgoId")}};
  row.order = {.on = row.on, .label = row.label, .is_buy = read_word(given, "side", {"BUY", "SELL"}, -1117) == "BUY"};
  if (given.text("algoType") != "CONDITIONAL")
    given.refuse_param("algoType");
  row.type = read_word(given, "type", {"STOP_MARKET", "STOP", "TAKE_PROFIT_MARKET", "TAKE_PROFIT"}, -1116);
  if (given.flag("closePosition") || lower_case(given.text("priceProtect")) == "true")
    given.refuse(-1106, "closePosition and priceProtect are not simulated.");
  if (!given.text("timeInForce").empty())
    row.order.time_in_force = read_word(given, "timeInForce", {"GTC", "IOC", "FOK"}, -1115);
  if (row.type.ends_with("MARKET"))
    row.order.type = "MARKET";
  else
    row.order.price = read_required(given, "price");
  row.trigger_price = read_required(given, "triggerPrice");
  row.working_type = given.word("workingType", {"CONTRACT_PRICE", "MARK_PRICE"}, false);
  read_terms(given, row.order, is_hedged);
  return row;
}

order_name read_algo_name(request_params& given) {
  order_name named{nullptr, std::string{given.text("algoId")}, std::string{given.text("clientAlgoId")}};
  if (named.id.empty() && named.label.empty())
    given.refuse(-1102, "Param 'algoId' or 'clientAlgoId' must be sent, but both were empty/null!");
  return named;
}

order_name read_order_name(request_params& given, const backend& exchange) {
  order_name named{.on = exchange.read_symbol(given), .label = std::string{given.text("origClientOrderId")}};
  if (const auto id = given.integer("orderId"))
    named.id = std::to_string(*id);
  else if (named.label.empty())
    given.refuse(-1102, "Param 'origClientOrderId' or 'orderId' must be sent, but both were empty/null!");
  return named;
}

std::vector<order_name> read_order_names(request_params& given, const backend& exchange) {
  constexpr std::size_t batch_max = 10;
  const symbol_row* on = exchange.read_symbol(given);
  const bool by_id = !given.text("orderIdList").empty();
  const std::string_view name = by_id ? "orderIdList" : "origClientOrderIdList";
  const auto wrapped = json_object(R"({"list":)" + std::string{given.text(name)} + "}");
  const auto* list = wrapped ? wrapped->at("list").if_array() : nullptr;
  std::vector<order_name> names;
  for (const auto& each : list != nullptr ? *list : boost::json::array{})
    if (const auto id = read_integer(each); by_id && id)
      names.push_back({on, std::to_string(*id)});
    else if (!by_id && each.is_string())
      names.push_back({on, {}, std::string{each.get_string()}});
  if (names.empty() || names.size() != list->size() || names.size() > batch_max)
    given.refuse_param(name);
  return names;
}

order_change read_order_change(request_params& given) {
  return {read_word(given, "side", {"BUY", "SELL"}, -1117) == "BUY", read_required(given, "quantity"),
          read_required(given, "price"), given.flag("reduceOnly"), given.integer("modifyId")};
}

void refuse_with(request_params& given, int code) {
  given.refuse(code, error_of(code).message);
}

std::string random_name(base::rng& chance, std::size_t length) {
  std::string name(length, ' ');
  for (char& letter : name)
    letter = alphanumerics[chance.next() % alphanumerics.size()];
  return name;
}

} // namespace cafnode::sim::binance
