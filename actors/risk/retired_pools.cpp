#include "actors/risk/retired_pools.hpp"

#include <algorithm>

namespace cafnode::risk {

namespace {

/// A key that may not trade in `successor` could not close its position there. It would also have its whole limit
/// again if the retired pool came back.
bool admits_holders(const rule_book& rules, const pool_holdings& retired, const pool_holdings& successor) {
  return std::ranges::none_of(retired.sizes, [&](const auto& row) {
    const auto* key = rules.find_key(row.first.second);
    return key != nullptr && !key->is_revoked && !row.second.is_zero() && !key->pools.empty() &&
           !key->has_implied_pools && std::ranges::count(key->pools, successor.name) == 0;
  });
}

/// Whether the pool may be a retired pool under a new name. It may already have fills, since its first orders can trade
/// before the positions are handed over.
bool is_new(const pool_holdings& pool, std::int64_t now_ms) {
  constexpr std::int64_t new_for_ms = 60'000;
  return std::ranges::all_of(pool.profits.rows, [now_ms](const auto& each) {
    return now_ms - each.second.since_ms < new_for_ms && each.second.total.realised.linear.is_zero();
  });
}

/// What a retired pool's orders still trade belongs where its positions have gone. Null: there is none.
const pool_holdings* earlier_successor(const holdings& held, const pool_holdings& retired) {
  const auto pool =
      std::ranges::find(held.pools, held.rules->positions().successor_of(retired.name), &pool_holdings::name);
  return pool != held.pools.end() && !pool->is_retired && pool->account == retired.account ? &*pool : nullptr;
}

/// Null: there is none. A pool that has traded for longer must not be stopped by another one's loss, limits or halt.
const pool_holdings* successor_of(const holdings& held, const pool_holdings& retired, std::int64_t now_ms) {
  const auto has_limits = [&held](const pool_holdings& pool) {
    return held.rules->limits().contains(pool_scope(pool.name));
  };
  if (const auto* earlier = earlier_successor(held, retired))
    return earlier;
  const pool_holdings* older = nullptr;
  for (const auto& pool : held.pools) {
    if (pool.is_retired || pool.account != retired.account || !admits_holders(*held.rules, retired, pool))
      continue;
    if (is_new(pool, now_ms) && (pool.profits.rows.empty() || !has_limits(pool)))
      return &pool;
    if (older == nullptr && !has_limits(pool) && !has_rules_to_hand_over(held, retired))
      older = &pool;
  }
  return older;
}

} // namespace

bool has_rules_to_hand_over(const holdings& held, const pool_holdings& retired) {
  const auto scope = pool_scope(retired.name);
  const auto halt = held.rules->halts().find(scope);
  return (held.rules->limits().contains(scope) || (halt != held.rules->halts().end() && !halt->second.is_local)) &&
         earlier_successor(held, retired) == nullptr;
}

std::vector<command::pool_replaced> find_replaced_pools(const holdings& held, std::int64_t now_ms) {
  std::vector<command::pool_replaced> commands;
  for (const auto& pool : held.pools) {
    const bool has_room = held.rules->positions().has_room_for(2 * pool.sizes.size());
    const bool is_due =
        pool.is_retired && has_room &&
        (!pool.sizes.empty() || has_rules_to_hand_over(held, pool) || is_implied_pool(*held.rules, pool.name));
    if (const auto* successor = is_due ? successor_of(held, pool, now_ms) : nullptr;
        successor != nullptr && successor->is_here && successor->is_read)
      commands.push_back({pool.account, pool.name, successor->name, now_ms});
  }
  return commands;
}

} // namespace cafnode::risk
