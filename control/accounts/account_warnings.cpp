#include "control/accounts/account_warnings.hpp"

#include "actors/risk/holdings.hpp"
#include "control/orders/order_holders.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

namespace cafnode::control {

namespace {

using pool_instrument = std::pair<std::string, std::string>;
using counted_sizes = std::map<pool_instrument, base::numeric>;

counted_sizes sizes_by_pool(const std::vector<risk::scope_view>& scopes) {
  counted_sizes sizes;
  for (const auto& scope : scopes)
    for (const auto& row : scope.positions)
      sizes[{row.pool, row.instrument}] += row.size;
  return sizes;
}

/// What an account holds outside its pools is known, so only the rest is a difference.
void warn_of_uncounted(const risk::account_view& view, std::vector<std::string>& warnings) {
  auto sizes = sizes_by_pool(view.pools);
  for (const auto& account : view.accounts)
    for (const auto& stated : account.report.positions) {
      base::numeric counted;
      for (const auto& pool : account.pools)
        counted += sizes[{pool, stated.instrument}];
      for (const auto& [instrument, size] : account.outside)
        counted += instrument == stated.instrument ? size : base::numeric{};
      if (counted != stated.size)
        warnings.push_back(fmt::format("{} held {} {} at its last reading, and these nodes count {}", account.name,
                                       stated.size.to_string(), stated.instrument, counted.to_string()));
    }
}

void warn_of_overcounted(const risk::account_view& view, std::vector<std::string>& warnings) {
  auto of_pools = sizes_by_pool(view.pools);
  for (const auto& [place, of_keys] : sizes_by_pool(view.keys))
    if (const auto of_pool = of_pools[place];
        of_keys < std::min(base::numeric{}, of_pool) || of_keys > std::max(base::numeric{}, of_pool))
      warnings.push_back(fmt::format("the keys of {} count {} {} together, and the pool counts {}", place.first,
                                     of_keys.to_string(), place.second, of_pool.to_string()));
}

/// The exchange holds a stop only to the account's position, and not to that of its key.
void warn_of_oversized(const risk::account_view& view, const risk::account_query& query,
                       const std::vector<waiting_stop>& stops, std::vector<std::string>& warnings) {
  using holding = std::tuple<std::string, std::string, std::string>; // pool, instrument and key
  std::map<holding, base::numeric> sizes;
  for (const auto* scopes : {&view.keys, &view.pools})
    for (const auto& scope : *scopes)
      for (const auto& row : scope.positions)
        sizes[{row.pool, row.instrument, row.key}] = row.size;
  const auto is_shown = [&](const waiting_stop& stop) {
    const auto has_pool = [&stop](const auto& account) { return std::ranges::contains(account.pools, stop.pool); };
    return (query.key.empty() || stop.key == query.key) && std::ranges::any_of(view.accounts, has_pool);
  };
  std::map<std::tuple<holding, venues::side, venues::stop_kind>, base::numeric> amounts;
  for (const auto& stop : stops) {
    if (!is_shown(stop))
      continue;
    const holding held{stop.pool, stop.instrument, stop.key};
    // The nodes choose the amount of a stop that follows its position, and keep it from closing another's.
    const auto room = risk::closable(sizes[held], stop.side);
    const bool is_kept = stop.follows_position && room >= base::numeric{};
    amounts[{held, stop.side, stop.kind}] += is_kept ? std::min(stop.amount, room) : stop.amount;
  }
  for (const auto& [group, amount] : amounts) {
    const auto& [held, side, kind] = group;
    const auto& [pool, instrument, key] = held;
    if (const auto room = risk::closable(sizes[held], side); amount > std::max(base::numeric{}, room))
      warnings.push_back(fmt::format("{} counts {} {} in {}, and its {} {} {}: {}",
                                     key.empty() ? "the pool" : "key " + key, sizes[held].to_string(), instrument, pool,
                                     kind == venues::stop_kind::stop_loss ? "stop-losses" : "take-profits",
                                     side == venues::side::sell ? "sell" : "buy", amount.to_string(),
                                     room > base::numeric{} ? "the rest can close another's position"
                                                            : "they guard no position of its own"));
  }
}

void warn_of_wallets(const risk::account_view& view, std::vector<std::string>& warnings) {
  for (const auto& account : view.accounts)
    for (const auto& wallet : account.wallet)
      if (wallet.differs)
        warnings.push_back(fmt::format("since {0:02}:{1:02} UTC the equity of {2} has changed by {3} {5}, but its "
                                       "pools count {4} {5}: look for other trades, transfers or fees at the exchange",
                                       wallet.since_ms / 3'600'000 % 24, wallet.since_ms / 60'000 % 60, account.name,
                                       wallet.equity_change.to_string(), wallet.counted.to_string(), wallet.currency));
}

} // namespace

std::vector<waiting_stop> waiting_stops(const node_views& views) {
  std::vector<waiting_stop> stops;
  for (const auto& holder : order_holders(views)) {
    if (!holder.orders)
      continue;
    holder.orders->read([&](const orders::ledger& book) {
      for (const auto& [number, order] : book.live())
        if (const auto trigger = order.trigger(); trigger && order.asked.reduce_only && order.is_wanted)
          stops.push_back({.pool = holder.pool.empty() ? holder.connection : holder.pool,
                           .key = order.origin.key,
                           .instrument = order.asked.instrument,
                           .side = order.asked.side,
                           .kind = trigger->kind,
                           .amount = order.remainder(),
                           .is_protective = order.asked.is_protective,
                           .follows_position = order.asked.follows_position});
    });
  }
  return stops;
}

std::vector<std::string> account_warnings(const risk::account_view& view, const risk::account_query& query,
                                          const std::vector<waiting_stop>& stops) {
  std::vector<std::string> warnings;
  if (query.key.empty() && query.pools.empty()) { // a part cannot be compared with the whole
    warn_of_uncounted(view, warnings);
    warn_of_overcounted(view, warnings);
  }
  warn_of_oversized(view, query, stops, warnings);
  warn_of_wallets(view, warnings);
  return warnings;
}

} // namespace cafnode::control
