#include "sim/dialects/common/holdings.hpp"

#include "sim/engine/engine.hpp"

namespace cafnode::sim {

std::vector<coin_row> balances_of(engine& core, const std::string& account) {
  ledger& money = core.accounts();
  const auto* owner = money.of(account);
  if (owner == nullptr)
    return {};
  const auto marks = core.instruments().marks();
  std::vector<coin_row> coins;
  for (const auto& [coin, held] : owner->wallets) {
    numeric usd_price = whole(1);
    for (const auto& each : core.instruments().all())
      if (each->what.base == coin)
        usd_price = each->index;
    coins.push_back({coin, held.balance, money.unrealized(*owner, coin, marks), held.held,
                     money.positions_margin(*owner, coin, marks), usd_price, money.maintenance_margin(*owner, coin)});
  }
  return coins;
}

margin_figures margin_of(engine& core, const std::string& account, std::size_t on, numeric size, numeric entry) {
  const auto* owner = core.accounts().of(account);
  const position held{size, cost_of(core.instruments().at(on).what, absolute(size), entry), {}};
  return owner == nullptr ? margin_figures{} : core.accounts().figures_of(*owner, on, held);
}

bool change_leverage(engine& core, const std::string& account, std::size_t on, numeric leverage) {
  auto* owner = core.accounts().of(account);
  return owner != nullptr && core.accounts().set_leverage(*owner, on, leverage);
}

numeric apply_fill(numeric& size, numeric& entry, numeric change, numeric price, const instrument& on) {
  const numeric before = absolute(size);
  const numeric amount = absolute(change);
  const bool grows = size.is_zero() || (size > numeric{}) == (change > numeric{});
  size += change;
  if (grows) {
    const auto cost = (before.is_zero() ? numeric{} : cost_of(on, before, entry)) + cost_of(on, amount, price);
    entry = average_of(on, absolute(size), cost);
    return {};
  }
  if (amount >= before)
    entry = size.is_zero() ? numeric{} : price;
  return std::min(before, amount);
}

} // namespace cafnode::sim
