#pragma once

#include "clients/cpp/records.hpp"

/// The fields of each record under their names in the strategy API: `field(name, member)` is called for each.
namespace cafnode::strategy {

struct pool_entry {
  std::string name;
  std::string home;
};

/// Where another node serves this API.
struct gateway_entry {
  std::string node;
  std::string url;
};

/// The result of a login.
struct welcome {
  std::string node;
  bool may_trade = false;
  bool ready = false;
  std::int64_t lease_ms = 0;
  std::optional<std::uint64_t> lease;
  bool early = false;
  std::vector<pool_entry> pools;
  std::optional<std::vector<gateway_entry>> gateways;
  std::optional<std::string> copy; // only an exclusive key has it
};

struct position_row {
  std::string key;
  std::string pool;
  std::string instrument;
  number size;
};

void each_field(pool_entry& of, auto field) {
  field("name", of.name), field("home", of.home);
}

void each_field(gateway_entry& of, auto field) {
  field("node", of.node), field("url", of.url);
}

void each_field(welcome& of, auto field) {
  field("node", of.node), field("may_trade", of.may_trade), field("ready", of.ready), field("lease_ms", of.lease_ms);
  field("lease", of.lease), field("early", of.early), field("pools", of.pools), field("gateways", of.gateways);
  field("copy", of.copy);
}

void each_field(position_row& of, auto field) {
  field("key", of.key), field("pool", of.pool), field("instrument", of.instrument), field("size", of.size);
}

void each_field(order& of, auto field) {
  field("id", of.id), field("order_id", of.order_id), field("key", of.key), field("pool", of.pool);
  field("instrument", of.instrument), field("side", of.side), field("type", of.type), field("tif", of.tif);
  field("post_only", of.post_only), field("reduce_only", of.reduce_only), field("label", of.label);
  field("amount", of.amount), field("price", of.price), field("filled", of.filled);
  field("average_price", of.average_price), field("status", of.status), field("in_doubt", of.in_doubt);
  field("cancelling", of.cancelling), field("reason", of.reason), field("text", of.text);
  field("created_ms", of.created_ms), field("updated_ms", of.updated_ms);
  field("trigger_price", of.trigger_price), field("pair_with", of.pair_with);
  if (!of.trigger_price)
    return;
  field("trigger", of.trigger), field("trigger_by", of.trigger_by), field("protective", of.protective);
  field("fired", of.fired);
}

void each_field(exit_pair& of, auto field) {
  field("stop_loss", of.stop_loss), field("take_profit", of.take_profit);
}

/// Without `position`, which an early fill lacks.
void each_field(fill& of, auto field) {
  field("trade_id", of.trade_id), field("id", of.id), field("order_id", of.order_id), field("key", of.key);
  field("pool", of.pool), field("instrument", of.instrument), field("side", of.side), field("price", of.price);
  field("amount", of.amount), field("fee", of.fee), field("fee_currency", of.fee_currency), field("maker", of.maker);
  field("at_ms", of.at_ms), field("exchange", of.exchange);
}

void each_field(halt& of, auto field) {
  field("pool", of.pool), field("mode", of.mode), field("scope", of.scope), field("reason", of.reason);
  field("at_ms", of.at_ms);
}

void each_field(pool_state& of, auto field) {
  field("pool", of.pool), field("state", of.state), field("can_trade", of.can_trade), field("healthy", of.healthy);
  field("total", of.total), field("home", of.home);
}

void each_field(budget& of, auto field) {
  field("pool", of.pool), field("orders_left", of.orders_left), field("edits_left", of.edits_left);
  field("rate_left", of.rate_left), field("complete", of.complete);
}

void each_field(position_changed& of, auto field) {
  field("key", of.key), field("pool", of.pool), field("instrument", of.instrument), field("size", of.size);
  field("certain", of.certain), field("reduce_only", of.reduce_only), field("scope", of.scope);
  field("cause", of.cause), field("change", of.change), field("at_ms", of.at_ms);
}

void each_field(ticker& of, auto field) {
  field("exchange", of.exchange), field("instrument", of.instrument), field("at_ms", of.at_ms);
  field("bid", of.bid), field("bid_amount", of.bid_amount), field("ask", of.ask), field("ask_amount", of.ask_amount);
  field("last", of.last), field("mark", of.mark), field("index", of.index);
  field("received_ms", of.received_ms), field("mark_at_ms", of.mark_at_ms);
}

void each_field(book& of, auto field) {
  field("exchange", of.exchange), field("instrument", of.instrument), field("at_ms", of.at_ms);
  field("bids", of.bids), field("asks", of.asks), field("received_ms", of.received_ms);
}

void each_field(trade& of, auto field) {
  field("side", of.side), field("price", of.price), field("amount", of.amount), field("number", of.number);
  field("at_ms", of.at_ms);
}

void each_field(trade_list& of, auto field) {
  field("exchange", of.exchange), field("instrument", of.instrument), field("trades", of.trades);
  field("missed", of.missed), field("received_ms", of.received_ms), field("at_ms", of.at_ms);
}

void each_field(stale& of, auto field) {
  field("channel", of.channel), field("exchange", of.exchange), field("instrument", of.instrument);
  field("reason", of.reason), field("text", of.text), field("period", of.period);
}

void each_field(account_balance& of, auto field) {
  field("currency", of.currency), field("balance", of.balance), field("equity", of.equity);
  field("available", of.available);
  field("initial_margin", of.initial_margin), field("maintenance_margin", of.maintenance_margin);
}

void each_field(tick_step& of, auto field) {
  field("above", of.above), field("tick", of.tick);
}

void each_field(instrument_rules& of, auto field) {
  field("name", of.name), field("kind", of.kind), field("currency", of.currency), field("state", of.state);
  field("inverse", of.inverse), field("tick", of.tick), field("tick_steps", of.tick_steps);
  field("amount_min", of.amount_min), field("amount_step", of.amount_step), field("expires_ms", of.expires_ms);
  field("value_min", of.value_min), field("unit_size", of.unit_size);
  field("base_currency", of.base_currency), field("quote_currency", of.quote_currency);
  field("settlement_currency", of.settlement_currency), field("contract_size", of.contract_size);
  field("strike", of.strike), field("option_kind", of.option_kind);
}

void each_field(market_stats& of, auto field) {
  field("exchange", of.exchange), field("instrument", of.instrument), field("funding_rate", of.funding_rate);
  field("next_funding_ms", of.next_funding_ms), field("open_interest", of.open_interest), field("mark_iv", of.mark_iv);
  field("bid_iv", of.bid_iv), field("ask_iv", of.ask_iv), field("underlying_price", of.underlying_price);
  field("delta", of.delta), field("gamma", of.gamma), field("vega", of.vega), field("theta", of.theta);
  field("rho", of.rho), field("received_ms", of.received_ms), field("funding_interval_ms", of.funding_interval_ms);
}

void each_field(candle& of, auto field) {
  field("start_ms", of.start_ms), field("open", of.open), field("high", of.high), field("low", of.low);
  field("close", of.close), field("volume", of.volume);
}

void each_field(candle_list& of, auto field) {
  field("exchange", of.exchange), field("instrument", of.instrument), field("period", of.period);
  field("candles", of.candles), field("received_ms", of.received_ms);
}

void each_field(profit_figures& of, auto field) {
  field("realised", of.realised), field("open", of.open), field("fees", of.fees), field("funding", of.funding);
  field("net", of.net), field("day", of.day);
}

void each_field(holding& of, auto field) {
  field("key", of.key), field("pool", of.pool), field("exchange", of.exchange), field("account", of.account);
  field("instrument", of.instrument), field("size", of.size), field("unit", of.unit), field("coin", of.coin);
  field("coins", of.coins), field("value", of.value), field("entry_price", of.entry_price);
  field("mark_price", of.mark_price), field("liquidation_price", of.liquidation_price);
  field("protected", of.protected_size), field("certain", of.certain), field("cost_known", of.cost_known);
  field("exact", of.exact), field("currency", of.currency), field("profit", of.profit);
}

void each_field(daily_loss_limit& of, auto field) {
  field("max_loss", of.max_loss), field("currency", of.currency), field("flatten_percent", of.flatten_percent);
  field("reached", of.reached);
}

void each_field(holder& of, auto field) {
  field("name", of.name), field("positions", of.positions), field("profit", of.profit);
  field("loss_limit", of.loss_limit), field("loss", of.loss);
}

void each_field(exchange_position& of, auto field) {
  field("instrument", of.instrument), field("size", of.size), field("entry_price", of.entry_price);
  field("mark_price", of.mark_price), field("liquidation_price", of.liquidation_price), field("leverage", of.leverage);
  field("open_profit", of.open_profit);
}

void each_field(exchange_account& of, auto field) {
  field("name", of.name), field("pools", of.pools), field("profit", of.profit), field("read_ms", of.read_ms);
  field("trouble", of.trouble), field("total", of.total), field("balances", of.balances);
  field("positions", of.positions);
}

void each_field(coin_exposure& of, auto field) {
  field("coin", of.coin), field("size", of.size), field("value", of.value), field("certain", of.certain);
}

void each_field(account_summary& of, auto field) {
  field("currency", of.currency), field("day_start_ms", of.day_start_ms), field("profit", of.profit);
  field("keys", of.keys), field("pools", of.pools), field("accounts", of.accounts), field("exposure", of.exposure);
  field("missing", of.missing), field("loading", of.loading);
}

} // namespace cafnode::strategy
