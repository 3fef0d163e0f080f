#include "actors/pool/pool_progress.hpp"

#include "actors/pool/offer_board.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

std::size_t votes_of_live_nodes(const pool_tables& tables, const pool_spec& pool) {
  return static_cast<std::size_t>(std::ranges::count_if(tables.nodes, [&pool](const auto& each) {
    const auto* offer = each.second.offer(pool.name);
    return !each.second.has_lapsed && offer != nullptr && offer->version == pool.version;
  }));
}

std::string why_not_live(const pool_tables& tables, const pool_spec& pool) {
  for (const auto& [name, row] : tables.connections) {
    if (row.pool != pool.name || row.number > pool.count)
      continue;
    if (row.node.empty())
      return fmt::format("{} is on no node{}{}", name, row.hindrance.empty() ? "" : ": ", row.hindrance);
    if (!row.heir.empty())
      return fmt::format("{} is moving to {}", name, row.heir);
    if (!row.takes_orders())
      return fmt::format("{} is not live on {}{}{}", name, row.node, row.said.trouble.empty() ? "" : ": ",
                         row.said.trouble);
  }
  return {};
}

std::string why_not_removed(const pool_tables& tables) {
  for (const auto& [name, pool] : tables.pools) {
    const auto has_it = [&spec = pool.spec](const auto& each) { return each.second.offer(spec.name) != nullptr; };
    if (pool.spec.count != 0 && std::ranges::none_of(tables.nodes, has_it))
      return fmt::format("the pool {} is not removed yet", name);
  }
  return {};
}

} // namespace

std::string why_no_live_change(const pool_picture& picture) {
  return picture.has_caught_up ? "" : "this node has not caught up with the cluster's log";
}

std::string why_unsettled(const pool_state& state, const pool_spec& offer) {
  const auto& tables = state.tables();
  const auto* logged = row_of(tables.pools, offer.name);
  if (logged == nullptr || logged->spec.count == 0)
    return fmt::format("the master has not taken up the pool {}", offer.name);
  const auto& pool = logged->spec;
  if (!tables.can_serve(offer, pool))
    return fmt::format("the pool {} has another account or key; live orders: {}", pool.name,
                       state.live_orders(pool.name));
  if (offer.version != pool.version && votes_of_live_nodes(tables, offer) > votes_of_live_nodes(tables, pool))
    return fmt::format(
        "the pool {} has its old version until most nodes have the new one, those that are down included", pool.name);
  return why_not_live(tables, pool);
}

std::string why_unsettled(const pool_board& board, base::time_point now, which_pools which) {
  const auto wanted = board.offers().wanted();
  const auto progress = board.offers().progress();
  if (progress.generation != wanted->generation)
    return "the pools of this node have not seen its configuration yet";
  if (!progress.is_taken || !progress.unwell.empty())
    return progress.is_taken ? progress.unwell : progress.hindrance;
  std::vector<const pool_spec*> meant;
  for (const auto& each : wanted->offers)
    if (which == which_pools::all || board.offers().is_changed(each.spec.name))
      meant.push_back(&each.spec);
  return board.read([&wanted, &meant, now](const pool_picture& picture) -> std::string {
    if (!wanted->offers.empty() && now >= picture.lease_until)
      return "this node does not reach a master";
    for (const auto* each : meant)
      if (auto why = why_unsettled(picture.state, *each); !why.empty())
        return why;
    return why_not_removed(picture.tables());
  });
}

} // namespace cafnode::pool
