#include "control/accounts/account_json.hpp"

#include "control/accounts/risk_shares.hpp"
#include "control/generated/accounts.hpp"
#include "control/generated/strategies.hpp"

#include <algorithm>
#include <map>

namespace cafnode::control {

namespace {

constexpr std::int64_t in_percent = 100, in_permille = 1'000;

/// Rounded down, so that only the whole counts as all of it. A hundred times the whole is the most.
std::int64_t share_in(base::numeric share, std::int64_t parts) {
  return product(std::min(share, base::numeric::whole(100)), base::numeric::whole(parts), base::rounding::toward_zero)
      .whole_part();
}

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
          .liquidation_permille =
              api::if_any(liquidation_distance(of.mark_price, of.liquidation_price), share_in, in_permille),
          .protected_ = of.protected_size,
          .protected_percent = share_in(protected_share(of), in_percent),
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
          .loss = of.loss,
          .loss_percent = api::if_any(loss_share(of), share_in, in_percent)};
}

api::account_balance describe_balance(const venues::balance_report& of) {
  return {.currency = of.currency,
          .balance = of.balance,
          .equity = of.equity,
          .available = of.available,
          .initial_margin = of.initial_margin,
          .maintenance_margin = of.maintenance_margin,
          .margin_permille = api::if_any(margin_share(of.maintenance_margin, of.equity), share_in, in_permille)};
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

risk::figure sum_if_known(risk::figure sum, risk::figure more) {
  return sum && more ? risk::figure{*sum + *more} : std::nullopt;
}

risk::figure exposure_value(const risk::account_view& view) {
  risk::figure sum = base::numeric{};
  for (const auto& coin : view.exposure)
    sum = sum_if_known(sum, coin.value.transform([](base::numeric value) { return value.magnitude(); }));
  return sum;
}

/// A position with a mark price and no amount in coins is an option or a combination, which the exposure leaves out.
api::list<api::exchange_exposure> describe_exposure_by_exchange(const risk::account_view& view) {
  std::map<std::pair<std::string, std::string>, risk::figure> sizes;
  for (const auto& scope : view.pools.empty() ? view.keys : view.pools)
    for (const auto& row : scope.positions)
      if (!row.size.is_zero() && !row.coin.empty() && (row.coins || !row.mark_price)) {
        auto& size = sizes.try_emplace({row.coin, row.exchange}, base::numeric{}).first->second;
        size = sum_if_known(size, row.coins);
      }
  api::list<api::exchange_exposure> rows;
  for (const auto& [place, size] : sizes)
    rows.add(api::exchange_exposure{.coin = place.first, .exchange = place.second, .size = size});
  return rows;
}

api::accounts describe_accounts(const risk::account_view& view) {
  return {.currency = view.currency,
          .day_start_ms = view.day_start_ms,
          .profit = describe_profit(view.profit),
          .keys = api::list_of(view.keys, describe_holder),
          .pools = api::list_of(view.pools, describe_holder),
          .accounts = api::list_of(view.accounts, describe_account),
          .exposure = api::list_of(view.exposure, describe_exposure),
          .missing = view.missing,
          .loading = view.is_loading};
}

} // namespace

api::loss_limit describe_loss_limit(const risk::loss_limit& limit, bool is_reached) {
  return {.max_loss = limit.amount,
          .currency = limit.currency,
          .flatten_percent = limit.flatten_slippage,
          .reached = is_reached};
}

void write_accounts(json_writer& out, const risk::account_view& view) {
  const auto json = api::to_json(describe_accounts(view));
  out.raw(std::string_view{json}.substr(1, json.size() - 2)); // the braces are the caller's
}

std::string account_overview_json(const risk::account_view& view, const std::vector<std::string>& warnings) {
  return api::to_json(api::account_overview{.base = describe_accounts(view),
                                            .exposure_value = exposure_value(view),
                                            .exposure_by_exchange = describe_exposure_by_exchange(view),
                                            .warnings = warnings});
}

} // namespace cafnode::control
