#include "sim/dialects/binance/engine_terms.hpp"

#include "sim/dialects/binance/errors.hpp"

namespace cafnode::sim::binance {

namespace {

numeric figure(std::string_view text) {
  return numeric::parse(text).value();
}

instrument instrument_of(const symbol_row& row) {
  instrument made;
  made.name = row.symbol;
  made.id = static_cast<std::int64_t>(row.number);
  made.base = row.base;
  made.quote = made.counter = made.settlement = row.quote;
  made.index = row.base == "BTC" ? "btc" : "eth";
  made.has_makers = !is_extra_coin(row.base);
  made.tick = row.tick;
  made.contract = made.min_amount = made.amount_step = row.step;
  made.max_amount = row.qty_max;
  made.maker_fee = figure("0.0002");
  made.taker_fee = figure("0.0005");
  made.leverage = 20;
  return made;
}

/// A countdown's cancel looks like a person's.
void explain_cancel(order_row& row, cancel_reason reason, const settings& options) {
  const bool is_by_edit = reason == cancel_reason::edit_post_only || reason == cancel_reason::edit_below_filled;
  row.status = is_by_edit && options.edit_cancels_as_expired ? "EXPIRED" : "CANCELED";
  if (reason == cancel_reason::none) {
    row.status = "EXPIRED";
    row.expiry_reason = row.type == "MARKET" ? 9 : 2;
  } else if (reason == cancel_reason::reduce_only) {
    row.status = "EXPIRED";
  } else if (reason == cancel_reason::self_trade) {
    row.status = "EXPIRED_IN_MATCH";
    row.expiry_reason = 1;
  }
}

} // namespace

std::vector<symbol_row> listed_symbols(const settings& options) {
  std::vector<symbol_row> all{{"BTCUSDT", "BTC", "USDT", figure("0.1"), figure("0.001"), whole(1'000), 0},
                              {options.lists_chinese_symbol ? "测试USDT" : "ETHUSDT", "ETH", "USDT", figure("0.01"),
                               figure("0.001"), whole(10'000), 1},
                              {"BTCUSDC", "BTC", "USDC", figure("0.1"), figure("0.001"), whole(800), 2}};
  for (std::int64_t number = 0; number < options.extra_instruments; ++number)
    all.push_back({extra_coin(number) + "USDT", extra_coin(number), "USDT", figure("0.01"), figure("0.001"),
                   whole(10'000), all.size()});
  return all;
}

venue_rules rules_for(const std::vector<symbol_row>& symbols, const settings& options) {
  venue_rules rules;
  for (const symbol_row& each : symbols)
    rules.instruments.push_back(instrument_of(each));
  for (instrument& each : rules.instruments)
    each.limit_market_orders(options.market_lots_max);
  rules.ids = options.shared_order_ids ? id_scope::instrument : id_scope::exchange;
  rules.order_id = [](const instrument&, std::uint64_t number) { return std::to_string(800'000'000'000 + number); };
  rules.trade_id = [](const instrument&, std::uint64_t number) { return std::to_string(6'000'000'000 + number); };
  rules.trigger_id = [](const instrument&, const order&, std::uint64_t number) {
    return std::to_string(2'000'000'000'000'000 + number);
  };
  rules.labels = label_reuse::once_closed;
  rules.edits_lose_place = true;
  rules.at_band = band_rule::refuses;
  rules.counts_open_reducing = options.counts_open_reduce_only;
  return rules;
}

exchange_options market_for(exchange_options market, const settings& options) {
  market.self_trades = options.allows_self_trades ? self_trade_mode::allow : self_trade_mode::cancel_maker;
  market.crossing_edit_fails = false; // the gateway decides on the answer
  if (options.maker_levels != 0)
    market.levels = static_cast<int>(options.maker_levels);
  return market;
}

order_request request_of(const order_row& row, listing& at) {
  order_request asked;
  asked.at = &at;
  asked.direction = row.is_buy ? side::buy : side::sell;
  asked.type = row.type == "MARKET" ? order_type::market : order_type::limit;
  asked.tif = row.time_in_force == "IOC"   ? time_in_force::immediate_or_cancel
              : row.time_in_force == "FOK" ? time_in_force::fill_or_kill
                                           : time_in_force::good_til_cancelled;
  asked.amount = row.qty;
  asked.price = row.price;
  asked.label = row.label;
  asked.post_only = asked.reject_post_only = row.time_in_force == "GTX";
  asked.on_self_match = row.on_self_match;
  asked.reduce_only = row.reduce_only;
  return asked;
}

void update_row(order_row& row, const order& from, const instrument& on, const settings& options) {
  row.id = from.id;
  row.price = row.type == "MARKET" ? numeric{} : from.price;
  row.qty = from.amount;
  row.filled = from.filled;
  row.filled_value = from.cost.rounded(base::decimal::places);
  row.average = average_of(on, from.filled, from.cost);
  row.created_ms = from.created_ms;
  row.updated_ms = from.updated_ms;
  if (from.state == order_state::cancelled)
    return explain_cancel(row, from.cancelled_for, options);
  row.status = from.state == order_state::filled ? "FILLED" : from.filled.is_zero() ? "NEW" : "PARTIALLY_FILLED";
}

order_request request_of(const algo_row& row, listing& at) {
  order_request asked = request_of(row.order, at);
  asked.type = stop_type(row.type.starts_with("STOP"), row.order.type == "LIMIT");
  asked.label = row.label;
  asked.trigger_price = row.trigger_price;
  asked.trigger = row.working_type == "MARK_PRICE" ? trigger_source::mark_price : trigger_source::last_price;
  return asked;
}

void update_row(algo_row& row, const order& from) {
  row.id = from.id;
  row.order.label = from.label;
  row.order.created_ms = from.created_ms;
  row.order.updated_ms = from.updated_ms;
  if (from.state == order_state::cancelled) {
    row.status = from.cancelled_for == cancel_reason::by_exchange ? "EXPIRED" : "CANCELED";
  } else if (!from.is_live()) {
    row.status = from.failure ? "REJECTED" : "TRIGGERING";
    row.triggered_ms = from.updated_ms;
  }
  if (from.failure)
    row.failure =
        from.failure->kind == refusal_kind::nothing_to_reduce ? "Reduce Only reject" : error_of(*from.failure).message;
}

} // namespace cafnode::sim::binance
