#include "control/accounts/account_json.hpp"

namespace cafnode::control {

namespace {

std::optional<std::string> figure_text(const risk::figure& value) {
  return value ? std::optional{value->to_string()} : std::nullopt;
}

std::optional<std::string> if_stated(base::numeric value) {
  return value.is_zero() ? std::nullopt : figure_text(value);
}

std::optional<std::string> if_stated(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional{text};
}

template<class Row>
void write_each(json_writer& out, std::string_view name, const std::vector<Row>& rows,
                void (*write)(json_writer&, const Row&)) {
  out.key(name).open_array();
  for (const auto& each : rows)
    write(out, each);
  out.close_array();
}

void write_plain_text(json_writer& out, const std::string& text) {
  out.value(text);
}

void write_profit(json_writer& out, const risk::profit_figures& of) {
  out.key("profit").open_object().field("realised", figure_text(of.realised)).field("open", figure_text(of.open));
  out.field("fees", figure_text(of.fees)).field("funding", figure_text(of.funding));
  out.field("net", figure_text(of.net)).field("day", figure_text(of.day)).close_object();
}

void write_holding(json_writer& out, const risk::position_view& of) {
  out.open_object().field("key", if_stated(of.key)).field("pool", of.pool).field("exchange", of.exchange);
  out.field("account", of.account).field("instrument", of.instrument).field("size", of.size.to_string());
  out.field("unit", if_stated(of.unit)).field("coin", if_stated(of.coin)).field("coins", figure_text(of.coins));
  out.field("value", figure_text(of.value)).field("entry_price", figure_text(of.entry_price));
  out.field("mark_price", figure_text(of.mark_price)).field("liquidation_price", figure_text(of.liquidation_price));
  out.field("protected", of.protected_size.to_string()).field("certain", of.is_certain);
  out.field("cost_known", of.is_cost_known).field("exact", of.is_exact).field("currency", if_stated(of.currency));
  write_profit(out, of.profit);
  out.close_object();
}

void write_holder(json_writer& out, const risk::scope_view& of) {
  write_each(out.open_object().field("name", of.name), "positions", of.positions, write_holding);
  write_profit(out, of.profit);
  write_loss_limit(out, of.limit, of.is_limit_reached);
  out.field("loss", figure_text(of.loss)).close_object();
}

void write_balance(json_writer& out, const venues::balance_report& of) {
  out.open_object().field("currency", of.currency).field("balance", of.balance.to_string());
  out.field("equity", of.equity.to_string()).field("available", of.available.to_string());
  out.field("initial_margin", figure_text(of.initial_margin));
  out.field("maintenance_margin", figure_text(of.maintenance_margin)).close_object();
}

void write_exchange_position(json_writer& out, const venues::position_report& of) {
  out.open_object().field("instrument", of.instrument).field("size", of.size.to_string());
  out.field("entry_price", if_stated(of.average_price)).field("mark_price", if_stated(of.mark_price));
  out.field("liquidation_price", if_stated(of.liquidation_price)).field("leverage", if_stated(of.leverage));
  out.field("open_profit", figure_text(of.open_profit)).close_object();
}

void write_exchange_account(json_writer& out, const risk::exchange_account& of) {
  const auto& said = of.report;
  write_each(out.open_object().field("name", of.name), "pools", of.pools, write_plain_text);
  write_profit(out, of.profit);
  out.field("read_ms", said.at_ms != 0 ? std::optional{said.at_ms} : std::nullopt);
  out.field("trouble", if_stated(said.trouble)).key("total");
  if (said.total)
    write_balance(out, *said.total);
  else
    out.null();
  write_each(out, "balances", said.balances, write_balance);
  write_each(out, "positions", said.positions, write_exchange_position);
  out.close_object();
}

void write_exposure(json_writer& out, const risk::coin_exposure& of) {
  out.open_object().field("coin", of.coin).field("size", figure_text(of.size));
  out.field("value", figure_text(of.value)).field("certain", of.is_certain).close_object();
}

} // namespace

void write_loss_limit(json_writer& out, const std::optional<risk::loss_limit>& limit, bool is_reached) {
  out.key("loss_limit");
  if (!limit) {
    out.null();
    return;
  }
  out.open_object().field("max_loss", limit->amount.to_string()).field("currency", limit->currency);
  out.field("flatten_percent", figure_text(limit->flatten_slippage)).field("reached", is_reached).close_object();
}

void write_accounts(json_writer& out, const risk::account_view& view) {
  write_profit(out.field("currency", view.currency).field("day_start_ms", view.day_start_ms), view.profit);
  write_each(out, "keys", view.keys, write_holder);
  write_each(out, "pools", view.pools, write_holder);
  write_each(out, "accounts", view.accounts, write_exchange_account);
  write_each(out, "exposure", view.exposure, write_exposure);
  write_each(out, "missing", view.missing, write_plain_text);
  out.field("loading", view.is_loading);
}

} // namespace cafnode::control
