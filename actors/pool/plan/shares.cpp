#include "actors/pool/plan/shares.hpp"

#include "actors/pool/plan/node_selector.hpp"

#include <set>

namespace cafnode::pool {

namespace {

/// Of the nodes that are heard.
by_name<std::uint32_t> parts_in(const pool_tables& tables, const lookout& seen, const std::string& account) {
  by_name<std::uint32_t> parts;
  std::set<std::string_view> takers;
  std::uint32_t connections = 0;
  for (const auto& [name, node] : tables.nodes) {
    if (node.has_lapsed || !seen.nodes.at(name).link.is_heard)
      continue;
    parts[name] = 0;
    for (const auto& [pool, row] : tables.pools)
      if (row.spec.account == account && why_unwelcome(tables, node, row.spec).empty())
        takers.insert(name);
  }
  for (const auto& [name, row] : tables.connections)
    if (auto* own = tables.spec_of(row).account == account ? row_of(parts, row.node) : nullptr) {
      ++*own;
      ++connections;
      takers.insert(row.node);
    }
  for (auto& [name, own] : parts)
    own = takers.contains(name) ? parts_for(own, std::max(connections, 1U), static_cast<std::uint32_t>(takers.size()))
                                : 0;
  return parts;
}

} // namespace

std::vector<command::grant> next_grants(const pool_tables& tables, const lookout& seen) {
  std::set<std::string> accounts;
  for (const auto& [pool, row] : tables.pools)
    accounts.insert(row.spec.account);
  std::vector<command::grant> grants;
  for (const auto& account : accounts) {
    const auto of_nodes = parts_in(tables, seen, account);
    const auto held_by = [&tables, &account](const std::string& node) {
      const auto* share = row_of(tables.nodes.at(node).shares, account);
      return share != nullptr ? share->held : 0;
    };
    auto left = tables.free_of(account);
    std::uint32_t whole = left, all_parts = 0;
    for (const auto& [node, count] : of_nodes) {
      whole += held_by(node);
      all_parts += count;
    }
    for (const auto& [node, count] : of_nodes) {
      const auto held = held_by(node), has = tables.nodes.at(node).share_of(account);
      const auto next = std::min(whole * count / std::max(all_parts, 1U), held + left);
      if (next + 1 >= has && next <= has + 1) // by rounding
        continue;
      left -= next - std::min(next, held);
      grants.push_back({node, account, next});
    }
  }
  return grants;
}

} // namespace cafnode::pool
