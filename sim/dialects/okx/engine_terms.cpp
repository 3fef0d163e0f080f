#include "sim/dialects/okx/engine_terms.hpp"

#include "sim/dialects/common/request_params.hpp"

#include <fmt/format.h>

#include <array>
#include <memory>

namespace cafnode::sim::okx {

namespace {

numeric figure(std::string_view text) {
  return numeric::parse(text).value();
}

instrument instrument_of(const instrument_row& row) {
  instrument made;
  made.name = row.id;
  made.id = row.code;
  made.kind = row.is_spot() ? instrument_kind::spot : instrument_kind::future;
  made.style = row.is_spot() ? pay_style::spot : row.is_inverse() ? pay_style::inverse : pay_style::linear;
  made.base = row.base;
  made.quote = made.counter = row.quote;
  made.settlement = row.settle();
  made.index = index_of_coin(row.base);
  made.has_makers = !is_extra_coin(row.base);
  made.tick = row.tick;
  made.multiplier = row.contract_value;
  made.contract = made.amount_step = row.lot;
  made.min_amount = row.size_min;
  made.max_amount = whole(row.is_spot() ? 10'000 : 1'000'000);
  made.maker_fee = figure(row.is_spot() ? "0.0008" : "0.0002");
  made.taker_fee = figure(row.is_spot() ? "0.001" : "0.0005");
  made.buyer_pays_in_base = row.buyer_pays_in_base;
  made.leverage = row.is_spot() ? 1 : 10;
  return made;
}

/// The control API's reason is a `cancelSource`, or a word of the audit log.
std::string cancel_source_of(const order& from) {
  if (from.cancelled_for == cancel_reason::none)
    return from.tif == time_in_force::fill_or_kill ? "13" : "14";
  const std::string_view note = from.cancel_note;
  for (const auto& [known, source] : {std::pair{cancel_reason::requested, "1"},
                                      {cancel_reason::disconnect, "20"},
                                      {cancel_reason::post_only, "31"},
                                      {cancel_reason::edit_post_only, "31"},
                                      {cancel_reason::reduce_only, "22"},
                                      {cancel_reason::self_trade, "32"}})
    if (from.cancelled_for == known || note == name_of(known))
      return source;
  return std::to_string(read_integer(note).value_or(0));
}

} // namespace

std::vector<instrument_row> traded_instruments(const settings& options) {
  const numeric tenth = figure("0.1");
  const numeric cent = figure("0.01");
  std::vector<instrument_row> all{
      {"SWAP", "BTC-USDT-SWAP", 10459, "BTC", "USDT", cent, tenth, cent, cent},
      {"SWAP", "ETH-USDT-SWAP", 10461, "ETH", "USDT", tenth, cent, cent, cent},
      {"SWAP", "BTC-USD-SWAP", 10458, "BTC", "USD", whole(100), tenth, tenth, tenth},
      {"FUTURES", "BTC-USD-301227", 200001, "BTC", "USD", whole(100), tenth, tenth, tenth, 1'924'588'800'000},
      {"SPOT", "BTC-USDT", 3, "BTC", "USDT", whole(1), tenth, figure("0.00000001"), figure("0.00001")},
      {"SPOT", "ETH-USDT", 4, "ETH", "USDT", whole(1), cent, figure("0.000001"), figure("0.0001")},
      {"SWAP", "PEPE-USDT-SWAP", 10700, "PEPE", "USDT", whole(10'000'000), figure("0.000000000001"), tenth, tenth}};
  for (std::int64_t number = 0; number < options.extra_instruments; ++number)
    all.push_back({"SWAP", extra_coin(number) + "-USDT-SWAP", 300'000 + number, extra_coin(number), "USDT", tenth, cent,
                   cent, cent});
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].number = i;
    all[i].buyer_pays_in_base = options.spot_fee_in_base && all[i].is_spot();
  }
  return all;
}

venue_rules rules_for(const std::vector<instrument_row>& rows, const settings& options) {
  venue_rules rules;
  for (const instrument_row& each : rows)
    rules.instruments.push_back(instrument_of(each));
  for (instrument& each : rules.instruments)
    each.limit_market_orders(options.market_lots_max);
  rules.ids = id_scope::instrument;
  rules.order_id = [last = std::make_shared<std::uint64_t>(2'510'789'768'709'120'000)](
                       const instrument&, std::uint64_t) { return std::to_string(++*last); };
  rules.trade_id = [](const instrument&, std::uint64_t number) { return std::to_string(242'000'000 + number); };
  rules.cancels_crossing_post_only = true;
  rules.cuts_reducing_edits = true;
  return rules;
}

api_status status_of(const refusal& why) {
  switch (why.kind) {
  case refusal_kind::deadline_passed:
    return {50036, "The expTime can't be earlier than the current system time."};
  case refusal_kind::duplicate_label:
    return {51016, "Client order ID already exists."};
  case refusal_kind::amount_not_positive:
    return {51000, "Parameter sz error"};
  case refusal_kind::amount_too_low:
    return {51020, "Your order should meet or exceed the minimum order amount."};
  case refusal_kind::amount_off_step:
    return {51121, "Order quantity must be a multiple of the lot size."};
  case refusal_kind::amount_too_high:
    return {51005, "Your order amount exceeds the max order amount."};
  case refusal_kind::price_not_positive:
  case refusal_kind::price_off_tick:
    return {51000, "Parameter px error"};
  case refusal_kind::price_too_high:
    return {51006, "Order price is not within the price limit (max buy price: " + why.limit.to_string() + ")"};
  case refusal_kind::price_too_low:
    return {51006, "Order price is not within the price limit (min sell price: " + why.limit.to_string() + ")"};
  case refusal_kind::too_many_stops:
    return {51261, "Each user can hold up to " + why.limit.to_string() + " pending stop orders at the same time."};
  case refusal_kind::too_many_orders:
    return {51025, "Order count exceeds the limit."};
  case refusal_kind::nothing_to_reduce:
    return {51169, "Order failed because you don't have any positions in this direction to reduce or close."};
  case refusal_kind::not_enough_funds:
    return {51008, "Order failed. Insufficient " + why.currency + " balance in account"};
  case refusal_kind::order_closed:
    return {51503, "Your order has already been filled or canceled."};
  case refusal_kind::post_only_would_trade:
    return {51511, "Modification failed as the order price did not meet the requirement for Post Only."};
  default:
    return {51000, "Parameter error: " + std::string{name_of(why.kind)}};
  }
}

api_status status_of(const refusal& why, order_type stop, trigger_source source) {
  const bool is_high = why.kind == refusal_kind::trigger_too_high;
  if (!is_high && why.kind != refusal_kind::trigger_too_low)
    return status_of(why);
  // By index, mark and last price: a take-profit too low and too high, then a stop-loss.
  constexpr std::array<std::array<int, 4>, 3> codes{
      {{51307, 51305, 51306, 51308}, {51303, 51300, 51302, 51304}, {51279, 51277, 51278, 51280}}};
  return {codes.at(static_cast<std::size_t>(source)).at((is_stop_loss(stop) ? 2U : 0U) + (is_high ? 1U : 0U)),
          fmt::format("{} trigger price cannot be {} than the {} price", is_stop_loss(stop) ? "SL" : "TP",
                      is_high ? "higher" : "lower", price_type_of(source))};
}

api_status check_mode(const order_row& row, const settings& options, bool is_hedged) {
  if (!row.on->is_spot() && options.account_level == 1)
    return {51010, "Request unsupported under current account mode"};
  const std::string_view spot_mode = options.account_level <= 2 ? "cash" : "cross";
  if (row.on->is_spot() ? row.mode != spot_mode : row.mode == "cash")
    return {51000, "Parameter tdMode error"};
  if (!row.on->is_spot() && is_hedged != (row.position_idx != 0))
    return {51000, "Parameter posSide error"};
  return {};
}

order_request request_of(const order_row& row, listing& at) {
  order_request asked;
  asked.at = &at;
  asked.direction = row.is_buy ? side::buy : side::sell;
  asked.type = row.has_price() ? order_type::limit : order_type::market;
  if (row.type != "limit" && row.type != "post_only")
    asked.tif = row.type == "fok" ? time_in_force::fill_or_kill : time_in_force::immediate_or_cancel;
  asked.amount = row.size;
  asked.price = row.price;
  asked.label = row.label;
  asked.post_only = asked.reject_post_only = row.type == "post_only";
  asked.on_self_match = row.on_self_match;
  asked.reduce_only = row.reduce_only && row.position_idx == 0; // the engine knows only the net position
  return asked;
}

void update_row(order_row& row, const order& from, const instrument& on) {
  row.price = from.price;
  row.size = from.amount;
  row.filled = from.filled;
  row.average = average_of(on, from.filled, from.cost);
  row.created_ms = from.created_ms;
  row.updated_ms = from.updated_ms;
  row.state = from.state == order_state::filled ? "filled" : from.filled.is_zero() ? "live" : "partially_filled";
  if (from.state != order_state::cancelled)
    return;
  row.state = "canceled";
  row.cancel_source = cancel_source_of(from);
}

void update_row(algo_row& row, const order& from) {
  row.id = from.id;
  row.trigger_price = from.trigger_price;
  row.trigger_by = from.trigger;
  row.order.id = from.fired_id;
  row.order.type = has_limit(from.type) ? "limit" : "market";
  row.order.price = from.price;
  row.order.size = from.amount;
  row.order.created_ms = from.created_ms;
  row.order.updated_ms = from.updated_ms;
  if (from.failure) {
    row.state = "order_failed";
    row.fail_code = status_of(*from.failure).code;
  } else if (!from.is_live()) {
    row.state = from.state == order_state::triggered ? "effective" : "canceled";
  }
}

} // namespace cafnode::sim::okx
