#include "actors/pool/plan/node_selector.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

std::string_view veto_of(const pool_tables& tables, const node_row& node, const lookout::node_sight& seen,
                         const pool_spec& pool) {
  constexpr std::uint32_t memory_full = 980;
  if (!seen.link.is_heard || node.has_lapsed)
    return "is not heard";
  if (const auto why = why_unwelcome(tables, node, pool); !why.empty())
    return why;
  if (const auto* proxies = row_of(seen.proxies, pool.name); proxies != nullptr && proxies->ready_permille == 0)
    return proxies->is_banned ? "is banned by the exchange" : "has no proxy that is ready";
  if (node.reach_of(pool.exchange) == nullptr)
    return "does not reach the exchange";
  return node.said.memory_permille >= memory_full ? "has no memory left" : "";
}

/// Connections of the pool that the node's word on its proxies may not count yet.
std::int64_t arriving_at(const pool_tables& tables, const std::string& node, const pool_spec& pool) {
  return std::ranges::count_if(tables.connections, [&](const auto& each) {
    const auto& row = each.second;
    return row.pool == pool.name && (row.heir.empty() ? row.node == node && row.is_starting : row.heir == node);
  });
}

/// Of the nodes that can take a connection, those that are well come first.
template<class Rank>
const node_selector::candidate* first_by(const node_selector& nodes, std::string_view besides, Rank rank_of) {
  const auto rank = [&rank_of](const node_selector::candidate& one) {
    return std::tuple{one.is_evacuated, one.setback != nullptr ? one.setback->until : base::time_point::min(),
                      one.is_unstable, rank_of(one)};
  };
  const node_selector::candidate* found = nullptr;
  for (const auto& each : nodes.all())
    if (each.node != besides && nodes.why_not(each).empty() && (found == nullptr || rank(each) < rank(*found)))
      found = &each;
  return found;
}

} // namespace

std::string_view why_unwelcome(const node_row& node, const pool_spec& pool) {
  return why_unwelcome(pool_tables{}, node, pool);
}

std::string_view why_unwelcome(const pool_tables& tables, const node_row& node, const pool_spec& pool) {
  const auto* offer = node.offer(pool.name);
  if (offer == nullptr)
    return "does not have this pool in its configuration";
  if (!tables.can_serve(*offer, pool))
    return offer->identity != pool.identity ? "has another account or key for this pool"
                                            : "has another version of this pool";
  if (!pool.rules.regions.empty() && std::ranges::count(pool.rules.regions, node.is.region) == 0)
    return "is in none of the pool's regions";
  return node.said.is_draining ? "is being drained" : "";
}

node_selector::node_selector(const pool_tables& tables, const lookout& seen, const pool_spec& pool)
    : tables_{tables}, seen_{seen}, pool_{pool} {
  for (const auto& [name, row] : tables.nodes)
    if (const auto* sight = row_of(seen.nodes, name))
      all_.push_back({name, row, std::string{veto_of(tables, row, *sight, pool)}, fitness{{}},
                      row_of(sight->setbacks, pool.name), sight->returns.is_unstable() && seen.now < sight->calm_from});
  for (const auto& [name, row] : tables.connections)
    if (const auto* at = find(row.heir.empty() ? row.node : row.heir))
      count(*at, tables.spec_of(row), 1);
  for (auto& each : all_) {
    each.fit = seen.fitness_of(tables, each.node, pool, each.active);
    const auto& outlook = each.row.said.outlook;
    each.is_evacuated = seen.evacuations.avoids(each.node, pool.exchange) ||
                        (std::ranges::count(outlook.acts_for, pool.name) != 0 && is_near_limit(outlook, pool.exchange));
    if (const auto* proxies = row_of(seen.nodes.at(each.node).proxies, pool.name))
      each.proxy_room = std::int64_t{proxies->room} - arriving_at(tables, each.node, pool);
  }
}

void node_selector::count(const candidate& at, const pool_spec& of, std::uint32_t more) {
  const auto own = of.name == pool_.name ? more : 0;
  for (auto& each : all_) {
    const bool is_beside = each.row.is.host == at.row.is.host;
    each.active += &each == &at ? more : 0;
    each.connections += &each == &at ? own : 0;
    each.on_host += is_beside ? own : 0;
    each.sockets += is_beside && of.exchange == pool_.exchange ? more : 0;
    each.in_region += each.row.is.region == at.row.is.region ? own : 0;
  }
}

void node_selector::add(std::string_view node, int more) {
  for (auto& each : all_)
    if (each.node == node) {
      count(each, pool_, static_cast<std::uint32_t>(more));
      if (each.proxy_room)
        *each.proxy_room -= more;
      each.fit = seen_.fitness_of(tables_, each.node, pool_, each.active);
    }
}

void node_selector::veto(std::string_view node, const std::string& why) {
  for (auto& each : all_)
    if (each.node == node)
      each.veto = why;
}

std::array<std::uint32_t, 3> node_selector::crowding(const candidate& one) const noexcept {
  if (pool_.rules.balance == conf::pool_balance::none)
    return {};
  return {pool_.rules.balance == conf::pool_balance::regions ? one.in_region : 0, one.on_host, one.connections};
}

std::string_view node_selector::why_not(const candidate& one) const noexcept {
  if (one.veto.empty() && one.proxy_room && *one.proxy_room <= 0)
    return "has no room for another connection at its proxies";
  return one.veto.empty() && one.sockets >= pool_.rules.node_max
             ? "has as many connections as its address may (pool.node_max)"
             : std::string_view{one.veto};
}

const node_selector::candidate* node_selector::best(std::string_view besides) const {
  return first_by(*this, besides, [this](const candidate& one) { return std::pair{crowding(one), -one.fit.log}; });
}

const node_selector::candidate* node_selector::nearest(std::string_view besides) const {
  return first_by(*this, besides,
                  [this](const candidate& one) { return one.row.reach_of(pool_.exchange)->round_trip_us; });
}

std::string node_selector::why_nobody() const {
  std::vector<std::string> reasons;
  for (const auto& each : all_)
    if (!why_not(each).empty())
      reasons.push_back(fmt::format("{} {}", each.node, why_not(each)));
  return fmt::format("no node can take it: {}", fmt::join(reasons, "; "));
}

const node_selector::candidate* node_selector::find(std::string_view node) const noexcept {
  const auto found = std::ranges::find_if(all_, [node](const candidate& each) { return each.node == node; });
  return found == all_.end() ? nullptr : &*found;
}

} // namespace cafnode::pool
