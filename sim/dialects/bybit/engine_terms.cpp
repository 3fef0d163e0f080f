#include "sim/dialects/bybit/engine_terms.hpp"

#include "sim/dialects/bybit/encode_account.hpp"

#include <array>

namespace cafnode::sim::bybit {

namespace {

numeric figure(std::string_view text) {
  return numeric::parse(text).value();
}

instrument instrument_of(const symbol_row& row) {
  const bool is_spot = row.group == category::spot;
  instrument made;
  made.name = is_spot ? "spot/" + row.symbol : row.symbol;
  made.symbol = row.symbol;
  made.category = name_of(row.group);
  made.id = static_cast<std::int64_t>(row.number);
  made.kind = is_spot ? instrument_kind::spot : instrument_kind::future;
  made.style = is_spot ? pay_style::spot : row.group == category::linear ? pay_style::linear : pay_style::inverse;
  made.base = row.base;
  made.quote = made.counter = row.quote;
  made.settlement = row.settle;
  made.index = index_of_coin(row.base);
  made.has_makers = !is_extra_coin(row.base);
  made.tick = row.tick;
  made.contract = made.min_amount = made.amount_step = row.qty_step;
  made.max_amount = row.qty_max;
  made.maker_fee = figure(is_spot ? "0.001" : "0.0002");
  made.taker_fee = figure(is_spot ? "0.001" : "0.00055");
  made.buyer_pays_in_base = row.buyer_pays_in_base;
  made.leverage = is_spot ? 1 : 10;
  made.maintenance_rate = figure("0.005");
  return made;
}

/// The control API's reason is one of Bybit's words or of the audit log's.
std::string_view cancel_type_named(std::string_view note) {
  for (const std::string_view known : {"CancelByUser", "CancelByDCP", "CancelByReduceOnly", "CancelBySettle",
                                       "CancelBySmp", "CancelAllBeforeLiq", "CancelAllBeforeAdl"})
    if (note == known)
      return known;
  if (note == name_of(cancel_reason::disconnect))
    return "CancelByDCP";
  return note == name_of(cancel_reason::requested) ? "CancelByUser" : "CancelByAdmin";
}

void explain_cancel(order_row& row, const order& from, const settings& options) {
  row.status = row.on->group == category::spot && !from.filled.is_zero() ? "PartiallyFilledCanceled" : "Cancelled";
  if (is_trigger(from.type))
    row.status = "Deactivated";
  row.reject_reason = "EC_PerCancelRequest";
  switch (from.cancelled_for) {
  case cancel_reason::none:
    row.reject_reason = from.tif == time_in_force::fill_or_kill ? "EC_CancelForNoFullFill" : "EC_NoImmediateQtyToFill";
    return;
  case cancel_reason::post_only:
    row.status = options.post_only_is_rejected ? "Rejected" : "Cancelled";
    [[fallthrough]];
  case cancel_reason::edit_post_only:
    row.reject_reason = "EC_PostOnlyWillTakeLiquidity";
    return;
  case cancel_reason::self_trade:
    row.cancel_type = "CancelBySmp";
    return;
  case cancel_reason::reduce_only:
    row.cancel_type = "CancelByReduceOnly";
    return;
  case cancel_reason::by_exchange:
    row.cancel_type = cancel_type_named(from.cancel_note);
    return;
  default:
    row.cancel_type = cancel_type_named(name_of(from.cancelled_for));
  }
}

void explain_failure(order_row& row, refusal_kind why) {
  if (why == refusal_kind::nothing_to_reduce || why == refusal_kind::not_enough_funds) {
    row.status = "Cancelled";
    row.cancel_type = why == refusal_kind::nothing_to_reduce ? "CancelByReduceOnly" : "CancelByCannotAffordOrderCost";
  } else {
    row.status = "Rejected";
    row.reject_reason = "EC_Others";
  }
}

} // namespace

std::vector<symbol_row> listed_symbols(const settings& options) {
  const numeric five = whole(5);
  std::vector<symbol_row> all{
      {category::linear, "BTCUSDT", "BTC", "USDT", "USDT", figure("0.1"), figure("0.001"), whole(1'190), five},
      {category::linear, "ETHUSDT", "ETH", "USDT", "USDT", figure("0.01"), figure("0.01"), whole(7'240), five},
      {category::linear, "BTCPERP", "BTC", "USDC", "USDC", figure("0.1"), figure("0.001"), whole(500), five},
      {category::inverse, "BTCUSD", "BTC", "USD", "BTC", figure("0.5"), whole(1), whole(25'000'000), five},
      {category::inverse, "ETHUSD", "ETH", "USD", "ETH", figure("0.05"), whole(1), whole(10'000'000), five},
      {category::spot, "BTCUSDT", "BTC", "USDT", "USDT", figure("0.1"), figure("0.000001"), whole(83), five},
      {category::spot, "ETHUSDT", "ETH", "USDT", "USDT", figure("0.01"), figure("0.00001"), whole(2'000), five},
      {category::spot, "PEPEUSDT", "PEPE", "USDT", "USDT", figure("0.000000001"), whole(1), figure("1e15"), five}};
  for (std::int64_t number = 0; number < options.extra_instruments; ++number)
    all.push_back({category::linear, extra_coin(number) + "USDT", extra_coin(number), "USDT", "USDT", figure("0.01"),
                   figure("0.01"), whole(7'240), five});
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].number = i;
    all[i].buyer_pays_in_base = options.spot_fee_in_base && all[i].group == category::spot;
  }
  return all;
}

venue_rules rules_for(const std::vector<symbol_row>& symbols, const settings& options, std::uint64_t seed) {
  venue_rules rules;
  for (const symbol_row& each : symbols)
    rules.instruments.push_back(instrument_of(each));
  for (instrument& each : rules.instruments)
    each.limit_market_orders(options.market_lots_max);
  rules.ids = options.shared_order_ids ? id_scope::instrument : id_scope::exchange;
  rules.order_id = [seed](const instrument& on, std::uint64_t number) {
    return on.kind == instrument_kind::spot ? std::to_string(1'616'024'329'462'000'000 + number)
                                            : uuid_of((seed << 40U) + number);
  };
  rules.trade_id = [seed](const instrument& on, std::uint64_t number) {
    return uuid_of((seed << 40U) + (static_cast<std::uint64_t>(on.id + 1) << 36U) + number);
  };
  rules.cancels_crossing_post_only = true;
  rules.stops_keep_id = true;
  return rules;
}

status status_of(const refusal& why) {
  const auto either = [&why](int contract, int spot) { return why.is_spot ? spot : contract; };
  switch (why.kind) {
  case refusal_kind::deadline_passed:
    return {10002, "The request time exceeds the time window range."};
  case refusal_kind::duplicate_label:
    return {either(110072, 170141), why.is_spot ? "Duplicate clientOrderId." : "OrderLinkedID is duplicate"};
  case refusal_kind::amount_not_positive:
  case refusal_kind::amount_too_low:
    return {either(10001, 170136), "The number of contracts exceeds minimum limit allowed"};
  case refusal_kind::amount_off_step:
    return {either(10001, 170137), "Qty invalid"};
  case refusal_kind::amount_too_high:
    return {10001, "The number of contracts exceeds maximum limit allowed"};
  case refusal_kind::price_not_positive:
  case refusal_kind::price_off_tick:
    return {either(10001, 170134), "Price invalid"};
  case refusal_kind::price_too_high:
    return {either(110003, 170193), "Order price cannot be higher than " + why.limit.to_string()};
  case refusal_kind::price_too_low:
    return {either(110003, 170194), "Order price cannot be lower than " + why.limit.to_string()};
  case refusal_kind::trigger_too_low:
    return {110092, "expect Rising, but trigger_price <= current[" + why.limit.to_string() + "]"};
  case refusal_kind::trigger_too_high:
    return {110093, "expect Falling, but trigger_price >= current[" + why.limit.to_string() + "]"};
  case refusal_kind::too_many_stops:
    return {110009, "The number of stop orders exceeds the maximum allowable limit"};
  case refusal_kind::too_many_orders:
    return {110020, "Not allowed to have more than " + why.limit.to_string() + " active orders."};
  case refusal_kind::nothing_to_reduce:
    return {110017, "current position is zero, cannot fix reduce-only order qty"};
  case refusal_kind::not_enough_funds:
    return {either(110007, 170131), "Available balance is insufficient"};
  case refusal_kind::order_closed:
    return {either(110001, 170213), "order not exists or too late to cancel"};
  case refusal_kind::already_filled:
    return {110064, "The modified quantity cannot be less than or equal to the filled quantity"};
  default:
    return {10001, "params error: " + std::string{name_of(why.kind)}};
  }
}

void update_row(order_row& row, const order& from, const instrument& on, const settings& options) {
  row.price = from.price;
  row.qty = from.amount;
  row.filled = from.filled;
  row.filled_value = from.cost.rounded(base::decimal::places);
  row.average = average_of(on, from.filled, from.cost);
  row.created_ms = from.created_ms;
  row.updated_ms = from.updated_ms;
  row.trigger_price = from.trigger_price;
  row.trigger_by = from.trigger;
  if (from.failure)
    return explain_failure(row, from.failure->kind);
  if (from.state == order_state::cancelled)
    return explain_cancel(row, from, options);
  if (is_trigger(from.type))
    row.status = from.state == order_state::triggered ? "Triggered" : "Untriggered";
  else
    row.status = from.state == order_state::filled ? "Filled" : from.filled.is_zero() ? "New" : "PartiallyFilled";
}

} // namespace cafnode::sim::bybit
