#include "control/accounts/account_json.hpp"

#include "control/generated/accounts.hpp"
#include "control/generated/strategies.hpp"

namespace cafnode::control {

namespace {

api::profit describe_profit(const risk::profit_figures& of) {
  return {
      .realised = of.realised, .open = of.open, .fees = of.fees, .funding = of.funding, .net = of.net, .day = of.day};
}

api::holding describe_holding(const risk::position_view& of) {
  return {.key = api::unless_empty(of.key),
          .pool = of.pool,
          .exchange = of.exchange,
          .account = of.account,
          .instrument = of.instrument,
          .size = of.size,
          .unit = api::unless_empty(of.unit),
          .coin = api::unless_empty(of.coin),
          .coins = of.coins,
          .value = of.value,
          .entry_price = of.entry_price,
          .mark_price = of.mark_price,
          .liquidation_price = of.liquidation_price,
          .protected_ = of.protected_size,
          .certain = of.is_certain,
          .cost_known = of.is_cost_known,
          .exact = of.is_exact,
          .currency = api::unless_empty(of.currency),
          .profit = describe_profit(of.profit)};
}

api::holder describe_holder(const risk::scope_view& of) {
  return {.name = of.name,
          .positions = api::list_of(of.positions, describe_holding),
          .profit = describe_profit(of.profit),
          .loss_limit = api::if_any(of.limit, describe_loss_limit, of.is_limit_reached),
          .loss = of.loss};
}

api::account_balance describe_balance(const venues::balance_report& of) {
  return {.currency = of.currency,
          .balance = of.balance,
          .equity = of.equity,
          .available = of.available,
          .initial_margin = of.initial_margin,
          .maintenance_margin = of.maintenance_margin};
}

api::exchange_position describe_exchange_position(const venues::position_report& of) {
  return {.instrument = of.instrument,
          .size = of.size,
          .entry_price = api::unless_zero(of.average_price),
          .mark_price = api::unless_zero(of.mark_price),
          .liquidation_price = api::unless_zero(of.liquidation_price),
          .leverage = api::unless_zero(of.leverage),
          .open_profit = of.open_profit};
}

api::outside_position describe_outside(const std::pair<std::string, base::numeric>& of) {
  return {.instrument = of.first, .size = of.second};
}

api::wallet_comparison describe_wallet(const risk::wallet_comparison& of) {
  return {.currency = of.currency,
          .since_ms = of.since_ms,
          .equity_change = of.equity_change,
          .counted = of.counted,
          .differs = of.differs};
}

api::exchange_account describe_account(const risk::exchange_account& of) {
  const auto& said = of.report;
  return {.name = of.name,
          .pools = of.pools,
          .profit = describe_profit(of.profit),
          .read_ms = api::unless_zero(said.at_ms),
          .trouble = api::unless_empty(said.trouble),
          .total = api::if_any(said.total, describe_balance),
          .balances = api::list_of(said.balances, describe_balance),
          .positions = api::list_of(said.positions, describe_exchange_position),
          .outside = api::list_of(of.outside, describe_outside),
          .wallet = api::list_of(of.wallet, describe_wallet)};
}

api::coin_exposure describe_exposure(const risk::coin_exposure& of) {
  return {.coin = of.coin, .size = of.size, .certain = of.is_certain, .value = of.value};
}

} // namespace

api::loss_limit describe_loss_limit(const risk::loss_limit& limit, bool is_reached) {
  return {.max_loss = limit.amount,
          .currency = limit.currency,
          .flatten_percent = limit.flatten_slippage,
          .reached = is_reached};
}

void write_accounts(json_writer& out, const risk::account_view& view) {
  const auto json = api::to_json(api::accounts{.currency = view.currency,
                                               .day_start_ms = view.day_start_ms,
                                               .profit = describe_profit(view.profit),
                                               .keys = api::list_of(view.keys, describe_holder),
                                               .pools = api::list_of(view.pools, describe_holder),
                                               .accounts = api::list_of(view.accounts, describe_account),
                                               .exposure = api::list_of(view.exposure, describe_exposure),
                                               .missing = view.missing,
                                               .loading = view.is_loading});
  out.raw(std::string_view{json}.substr(1, json.size() - 2)); // the braces are the caller's
}

} // namespace cafnode::control
