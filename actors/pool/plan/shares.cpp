#include "actors/pool/plan/shares.hpp"

#include "actors/pool/plan/node_selector.hpp"
#include "actors/pool/state/pool_state.hpp"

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

/// Adds the grants that divide what these nodes hold, and what is free, by their parts. A share that is within
/// `tolerance` of its aim stays.
void deal(const pool_tables& tables, const std::string& account, const by_name<std::uint32_t>& of_nodes,
          std::uint32_t tolerance, std::vector<command::grant>& grants) {
  const auto held_by = [&tables, &account](const std::string& node) {
    const auto* share = row_of(tables.nodes.at(node).shares, account);
    return share != nullptr ? share->held : 0;
  };
  auto left = tables.free_of(account);
  std::uint64_t whole = left;
  std::uint64_t all_parts = 0;
  for (const auto& [node, count] : of_nodes) {
    whole += held_by(node);
    all_parts += count;
  }
  for (const auto& [node, count] : of_nodes) {
    const auto held = held_by(node), has = tables.nodes.at(node).share_of(account);
    const auto next =
        std::min(static_cast<std::uint32_t>(whole * count / std::max<std::uint64_t>(all_parts, 1)), held + left);
    if (next + tolerance >= has && next <= has + tolerance)
      continue;
    left -= next - std::min(next, held);
    grants.push_back({node, account, next});
  }
}

/// The open orders of an account, by who would cancel them.
struct order_spread {
  by_name<std::uint32_t> owned;
  std::uint32_t stray = 0; // their connection is not live: any session may have to
  std::set<std::string, std::less<>> cancelling;
};

order_spread spread_of(const pool_state& state, const std::string& account, const by_name<std::uint32_t>& heard) {
  order_spread spread;
  for (const auto& [name, row] : state.tables().connections) {
    if (state.tables().spec_of(row).account != account)
      continue;
    const auto& live = state.ledger(name)->book().live();
    const bool is_served = row.said.is_live && heard.contains(row.node);
    (is_served ? spread.owned[row.node] : spread.stray) += static_cast<std::uint32_t>(live.size());
    if (is_served && std::ranges::any_of(live, [](const auto& each) { return !each.second.is_wanted; }))
      spread.cancelling.insert(row.node);
  }
  return spread;
}

} // namespace

std::vector<command::grant> next_grants(const pool_tables& tables, const lookout& seen) {
  constexpr std::uint32_t by_rounding = 1;
  std::set<std::string> accounts;
  for (const auto& [pool, row] : tables.pools)
    accounts.insert(row.spec.account);
  std::vector<command::grant> grants;
  for (const auto& account : accounts)
    deal(tables, account, parts_in(tables, seen, account), by_rounding, grants);
  return grants;
}

std::vector<command::grant> next_order_grants(const pool_tables& tables, const lookout& seen,
                                              const std::string& account, std::uint32_t least) {
  constexpr std::uint32_t by_rounding = 2;
  auto parts = parts_in(tables, seen, account);
  // A node that has lent its rate is slower to take over. So only a wait starts the lending.
  const auto wants_more = [&](const node_row& node) {
    const auto demand = node.said.demand_of(account);
    const auto usual = node.share_of(account);
    return demand > usual &&
           (demand >= rate_demand::at_hand || tables.order_share_of(node, account) > usual + by_rounding);
  };
  std::uint32_t busy = 0;
  std::uint32_t unused = 0;
  for (auto& [name, part] : parts) {
    const auto& node = tables.nodes.at(name);
    const auto usual = node.share_of(account);
    part = std::min(usual, std::max({session::floor_of(usual), least, node.said.demand_of(account)}));
    busy += wants_more(node) ? usual : 0;
    unused += usual - part;
  }
  if (busy == 0 && !tables.has_order_shares(account))
    return {};
  for (auto& [name, part] : parts) {
    const auto& node = tables.nodes.at(name);
    part = busy == 0 ? node.share_of(account) : part + (wants_more(node) ? unused * part / busy : 0);
  }
  std::vector<command::grant> grants;
  deal(tables, orders_of(account), parts, by_rounding, grants);
  return grants;
}

std::string cancels_of(std::string_view account) {
  return std::string{account} + " cancels";
}

std::vector<command::grant> next_cancel_grants(const pool_state& state, const lookout& seen, const std::string& account,
                                               std::size_t few) {
  constexpr std::uint32_t not_worth_an_entry = 30;
  const auto& tables = state.tables();
  auto parts = parts_in(tables, seen, account);
  const auto spread = spread_of(state, account, parts);
  std::size_t open = spread.stray;
  for (const auto& [node, count] : spread.owned)
    open += count;
  const auto takers = static_cast<std::uint32_t>(spread.owned.size());
  if (open > few && takers != 0)
    for (auto& [node, part] : parts)
      part = spread.owned.contains(node) ? spread.owned.at(node) * takers + spread.stray : 0;
  std::vector<command::grant> grants;
  deal(tables, cancels_of(account), parts, not_worth_an_entry, grants);
  std::erase_if(grants, [&](const command::grant& each) {
    return spread.cancelling.contains(each.node) && each.share < tables.nodes.at(each.node).share_of(each.account);
  });
  return grants;
}

} // namespace cafnode::pool
