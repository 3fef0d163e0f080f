#include "actors/pool/plan/spare_plan.hpp"

#include "actors/pool/plan/node_selector.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

/// One session stays free: a takeover without a spare needs it while the old socket lingers.
std::uint32_t session_allowance(const pool_tables& tables, const pool_spec& pool, const std::string& node) {
  const std::int64_t sessions_max = pool.rules.sessions_max;
  std::int64_t used = 1;
  std::int64_t takers = 0;
  std::optional<std::int64_t> own_place;
  for (const auto& [name, each] : tables.pools) {
    if (each.spec.account != pool.account)
      continue;
    used += each.spec.count;
    for (const auto& [other, row] : tables.nodes) {
      if (row.offer(name) == nullptr)
        continue;
      if (name == pool.name && other == node)
        own_place = takers;
      ++takers;
    }
  }
  if (!own_place || used >= sessions_max)
    return 0;
  const auto left = sessions_max - used;
  return static_cast<std::uint32_t>(left / takers + (*own_place < left % takers ? 1 : 0));
}

/// `nodes` is a copy.
std::uint32_t inherited_from(node_selector nodes, const std::string& lost, const std::string& node) {
  const auto connections = nodes.find(lost)->connections;
  nodes.veto(lost, "is lost");
  nodes.add(lost, -static_cast<int>(connections));
  std::uint32_t inherited = 0;
  for (auto left = connections; left > 0; --left) {
    const auto* owner = nodes.best();
    if (owner == nullptr)
      break;
    inherited += owner->node == node ? 1 : 0;
    nodes.add(owner->node, 1);
  }
  return inherited;
}

} // namespace

std::uint32_t spares_wanted(const pool_tables& tables, const lookout& seen, const pool_spec& pool,
                            const std::string& node, std::uint32_t most) {
  const node_selector nodes{tables, seen, pool};
  std::uint32_t inherited = 0;
  for (const auto& each : nodes.all())
    if (each.node != node)
      inherited = std::max(inherited, inherited_from(nodes, each.node, node));
  return std::min({inherited, most, CAFNODE_MUTANT(spares_unbounded) ? most : session_allowance(tables, pool, node)});
}

bool lacks_session(const pool_tables& tables, const pool_spec& pool, const std::string& node) {
  const auto* own = row_of(tables.nodes, node);
  const auto& regions = pool.rules.regions;
  const auto is_of_account_here = [&](const auto& connection) {
    return connection.second.node == node && tables.spec_of(connection.second).account == pool.account;
  };
  return own != nullptr && pool.count != 0 && (regions.empty() || std::ranges::contains(regions, own->is.region)) &&
         std::ranges::none_of(tables.connections, is_of_account_here) && session_allowance(tables, pool, node) != 0;
}

const lookout::setback* setback_to_try(const pool_tables& tables, const lookout& seen, const pool_spec& pool,
                                       const std::string& node) {
  const auto* sight = row_of(seen.nodes, node);
  const auto* setback = sight != nullptr ? row_of(sight->setbacks, pool.name) : nullptr;
  return setback != nullptr && session_allowance(tables, pool, node) != 0 ? setback : nullptr;
}

bool is_account_at_rest(const pool_tables& tables, const pool_spec& pool) {
  return std::ranges::all_of(tables.connections, [&](const auto& each) {
    const auto& row = each.second;
    const auto& its_pool = tables.spec_of(row);
    return its_pool.account != pool.account || row.number > its_pool.count || (row.said.is_proven && row.heir.empty());
  });
}

} // namespace cafnode::pool
