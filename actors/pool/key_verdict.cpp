#include "actors/pool/key_verdict.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/session/account_names.hpp"
#include "actors/session/tenure.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

bool has_position(const pool_state& state, const std::string& pool) {
  return state.records()->positions().has_position(pool);
}

bool has_stake(const pool_state& state, const std::string& pool) {
  return state.live_orders(pool) != 0 || has_position(state, pool);
}

/// Empty: their names agree with their IDs.
std::string why_misnamed(const pool_spec& pool, const std::string& id, const pool_spec& other,
                         const std::string& other_id) {
  if (pool.account == other.account && id != other_id)
    return fmt::format("the key of {} is of the account {}, and that of {} is of {}, but both pools call theirs {}: "
                       "give one of them another `account`",
                       pool.name, id, other.name, other_id, pool.account);
  if (pool.account != other.account && id == other_id)
    return fmt::format("{} and {} trade on the account {}, but call it {} and {}: give it one name, under one "
                       "exchange and one `account`",
                       pool.name, other.name, id, pool.account, other.account);
  return {};
}

} // namespace

void judge_account(const pool_state& state, const std::vector<pool_offer>& offers, const pool_offer& offer,
                   bool is_unreadable, session::tenure& tenure) {
  const auto& tables = state.tables();
  const auto& pool = tables.pools.at(offer.spec.name).spec;
  const auto* id = row_of(tables.accounts, pool.identity);
  tenure.account_doubt.clear();
  tenure.awaits_account = false;
  for (const auto& [name, row] : tables.pools) {
    const auto& other = row.spec;
    const auto* beside = find_offer(offers, name);
    const bool has_same_key = other.identity == pool.identity;
    // A pool that has left the configuration counts for as long as it has something to hand over.
    if (name == pool.name || !tenure.account_doubt.empty() || (has_same_key && other.account == pool.account) ||
        (other.count == 0 && !has_position(state, name)))
      continue;
    if (!has_same_key &&
        (beside != nullptr
             ? !session::site_of(*beside->each.exchange).is_same_as(session::site_of(*offer.each.exchange))
             : other.exchange != pool.exchange))
      continue;
    const auto* other_id = row_of(tables.accounts, other.identity);
    tenure.awaits_account = id == nullptr && !is_unreadable && !has_stake(state, pool.name);
    if (tenure.awaits_account)
      tenure.account_doubt = "the exchange has not said yet which account the pool's key is of";
    else if (id != nullptr && other_id != nullptr && (!has_stake(state, pool.name) || has_stake(state, name)))
      tenure.account_doubt = why_misnamed(pool, *id, other, *other_id);
  }
}

std::string why_key_is_refused(const pool_state& state, const pool_spec& offer, const std::string& account) {
  const auto* logged = row_of(state.tables().pools, offer.name);
  const auto orders = state.live_orders(offer.name);
  const auto* known = logged != nullptr ? row_of(state.tables().accounts, logged->spec.identity) : nullptr;
  if (logged == nullptr || (orders == 0 && (known == nullptr || !has_position(state, offer.name))))
    return {};
  const auto of_pool = orders == 0 ? offer.name + " has a position"
                                   : fmt::format("{} has {} live order{}", offer.name, orders, orders == 1 ? "" : "s");
  const auto* remedy = orders == 0 ? "close the position" : "cancel the orders";
  if (known != nullptr && !account.empty())
    return *known == account ? ""
                             : fmt::format("the new key is of account {}, and {} on account {}: take a key of that "
                                           "account, or {} first",
                                           account, of_pool, *known, remedy);
  if (logged->spec.identity == offer.identity)
    return {};
  return fmt::format("{}, and the exchange has not said which account {} belongs to (that takes a login with the scope "
                     "account:read): try again, or {} first",
                     of_pool, account.empty() ? "the new key" : "its present key", remedy);
}

} // namespace cafnode::pool
