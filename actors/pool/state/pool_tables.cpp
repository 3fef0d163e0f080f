#include "actors/pool/state/pool_tables.hpp"

#include "actors/risk/reserve_rules.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::pool {

const pool_spec* node_row::offer(std::string_view pool) const noexcept {
  const auto found = std::ranges::find(is.offers, pool, &pool_spec::name);
  return found == is.offers.end() ? nullptr : &*found;
}

const reach* node_row::reach_of(std::string_view exchange) const noexcept {
  const auto found = std::ranges::find(said.reaches, exchange, &reach::exchange);
  return found == said.reaches.end() ? nullptr : &*found;
}

std::uint32_t node_row::share_of(std::string_view account) const noexcept {
  const auto* share = row_of(shares, account);
  return share != nullptr ? share->granted : 0;
}

std::string orders_of(std::string_view account) {
  return std::string{account} + " orders";
}

std::string why_unusable(const pool_spec& pool) {
  constexpr std::uint32_t count_max = 10'000;         // as the configuration allows
  constexpr std::int64_t credits_max = 1'000'000'000; // as a session::credit_pool does
  const auto is_limit = [](const base::token_bucket_config& each) {
    return std::min(each.pool, each.per_second) >= 1 && std::max(each.pool, each.per_second) <= credits_max;
  };
  if (pool.count == 0)
    return {};
  if (pool.count > count_max || pool.rules.part_lots == 0)
    return "its count or its part_lots is out of range";
  if (pool.label_bytes_max < orders::label_shape::bytes_min)
    return "its labels are too short";
  return is_limit(pool.limits.matching) && is_limit(pool.limits.other) && is_limit(pool.limits.subscribe)
             ? ""
             : "its rate limits are out of range";
}

std::string cover_id(std::uint64_t number, const cover_row& cover) {
  return hedge_id(number, cover.attempt);
}

std::string part_id(std::string_view parent, std::size_t part) {
  return fmt::format("{}{}{}", parent, own_id_sign, part + 1);
}

connection_range pool_tables::connections_like(std::string_view pool) const {
  auto bound = std::string{pool} + '-';
  const auto first = connections.lower_bound(bound);
  ++bound.back();
  return {first, connections.lower_bound(bound)};
}

const pool_spec* pool_tables::spec_named(std::string_view name) const {
  const auto* connection = row_of(connections, name);
  const auto* pool = row_of(pools, connection != nullptr ? connection->pool : name);
  return pool != nullptr ? &pool->spec : nullptr;
}

std::string pool_tables::other_pool_of(const std::string& pool, const std::string& id) const {
  if (pools.size() > 1 && orders::is_keyed_id(id) && !CAFNODE_MUTANT(id_only_in_its_pool))
    for (const auto& [name, row] : pools)
      if (name != pool && claim_of(name, id) != nullptr)
        return name;
  return {};
}

const claim_row* pool_tables::claim_of(const std::string& pool, const std::string& id) const {
  thread_local std::string key; // keeps its memory
  return row_of(claims, key.assign(pool).append(1, '/').append(id));
}

bool pool_tables::is_withdrawn(std::string_view id) const {
  return id.find(own_id_sign) != std::string_view::npos && std::ranges::any_of(covers, [id](const auto& each) {
           return !each.second.is_wanted && cover_id(each.first, each.second) == id;
         });
}

bool pool_tables::is_one_account(std::uint64_t one, std::uint64_t other) const {
  const auto *first = row_of(accounts, one), *second = row_of(accounts, other);
  return one == other || (first != nullptr && second != nullptr && *first == *second);
}

bool pool_tables::can_serve(const pool_spec& offer, const pool_spec& pool) const {
  return offer.version == pool.version ||
         (offer.account == pool.account && is_one_account(offer.identity, pool.identity));
}

std::size_t pool_tables::votes_for(const pool_spec& pool) const {
  return static_cast<std::size_t>(std::ranges::count_if(nodes, [&pool](const auto& each) {
    const auto* offer = each.second.offer(pool.name);
    return offer != nullptr && offer->version == pool.version;
  }));
}

bool pool_tables::lacks_second_region(const pool_spec& pool) const {
  const std::string* first = nullptr;
  for (const auto& [name, node] : nodes) {
    if (node.has_lapsed)
      continue;
    if (first != nullptr && *first != node.is.region)
      return false;
    first = &node.is.region;
  }
  return pool.rules.durability == conf::pool_durability::global;
}

std::uint32_t pool_tables::free_of(std::string_view account) const {
  std::uint32_t left = 1000;
  for (const auto& [name, node] : nodes)
    if (const auto* share = row_of(node.shares, account))
      left -= std::min(left, share->held);
  return left;
}

bool pool_tables::has_order_shares(std::string_view account) const {
  return std::ranges::any_of(
      nodes, [name = orders_of(account)](const auto& each) { return each.second.shares.contains(name); });
}

std::uint32_t pool_tables::order_share_of(const node_row& node, std::string_view account) const {
  return has_order_shares(account) ? node.share_of(orders_of(account)) : node.share_of(account);
}

const connection_row* pool_tables::home_of(std::string_view pool) const {
  const auto* row = row_of(pools, pool);
  return row != nullptr ? row_of(connections, row->spec.connection(home_number)) : nullptr;
}

std::string_view pool_tables::home_node_of(std::string_view pool) const {
  const auto* home = home_of(pool);
  return home != nullptr && is_direct(spec_of(*home)) ? std::string_view{home->node} : std::string_view{};
}

bool pool_tables::has_ids_at_home(std::string_view pool, std::string_view key) const {
  const auto* home = key.empty() ? nullptr : home_of(pool);
  return home != nullptr && (home->said.block.names(key) || home->unswept.names(key)) &&
         !CAFNODE_MUTANT(id_at_any_connection);
}

/// A key has a position in each pool, and one rate in all.
bool pool_tables::shares_limit(std::string_view pool, const pool_row& other) const {
  if (other.spec.name == pool || CAFNODE_MUTANT(position_over_accounts))
    return true;
  const auto* own = has_limits_by_pool || CAFNODE_MUTANT(position_by_pool) ? nullptr : row_of(pools, pool);
  return own != nullptr && own->spec.account == other.spec.account;
}

base::numeric pool_tables::reserved(std::string_view pool, const risk::reserve& limit,
                                    const connection_row* besides) const {
  const auto standing = CAFNODE_MUTANT(standing_reserve_not_counted) ? std::nullopt : risk::standing_for(rules, limit);
  const auto counted_in = [&](const risk::reserves& all) {
    return risk::amount_in(all, limit) + (standing ? risk::amount_in(all, *standing) : base::numeric{});
  };
  base::numeric sum;
  for (const auto& [name, row] : pools)
    if (const auto* home =
            limit.kind == risk::reserve_kind::requests || shares_limit(pool, row) ? home_of(name) : nullptr)
      sum += counted_in(home->lost_reserves) + (home != besides ? counted_in(home->reserves) : base::numeric{});
  return sum;
}

} // namespace cafnode::pool
