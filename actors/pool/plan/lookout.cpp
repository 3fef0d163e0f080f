#include "actors/pool/plan/lookout.hpp"

#include "actors/orders/rollback_check.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/session/kept_refusal.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::minutes calm_after_failure{10};
constexpr std::chrono::seconds inherited_wait_max{30};
constexpr std::chrono::seconds marker_wait_max{120}; // then its owner goes on without one
constexpr double failures_kept_each_second = 1 - 1.0 / (6 * 3600);

} // namespace

bool lookout::look(const pool_tables& tables, const std::vector<linked_node>& links, base::time_point at,
                   std::optional<base::time_point> lease_at) {
  now = at;
  lease_now = lease_at.value_or(at);
  std::erase_if(nodes, [&](const auto& each) { return !tables.nodes.contains(each.first); });
  for (const auto& [name, row] : tables.nodes) {
    auto& seen = nodes[name];
    const auto found = std::ranges::find(links, name, &linked_node::node);
    const auto before = std::exchange(seen.link, found != links.end() ? *found : linked_node{name});
    if (before.node.empty() || before.is_heard != seen.link.is_heard)
      seen.link_since = now;
    look_at_node(seen, row);
    look_at_setbacks(seen, row, tables);
  }
  strangers = static_cast<std::size_t>(std::ranges::count_if(links, [&](const linked_node& each) {
    const auto* row = row_of(tables.nodes, each.node);
    return each.is_heard && (row == nullptr || (!row->is.offers.empty() && row->said.reaches.empty()));
  }));
  for (const auto& [name, row] : tables.connections) {
    look_at_connection(name, row);
    if (const auto* owner = row_of(tables.nodes, row.node);
        owner != nullptr && owner->reach_of(tables.spec_of(row).exchange) == nullptr)
      connections.at(name).dark_at = now;
    // A move at the end of that wait could take it back to the node whose address was refused.
    if (auto& seen = connections.at(name);
        row.said.trouble.starts_with(session::inherited_wait_cause) && now - seen.since <= inherited_wait_max)
      seen.rested_at = now;
    // A move would begin this wait anew.
    if (auto& seen = connections.at(name);
        row.said.trouble == orders::marker_wait_cause && now - seen.since <= marker_wait_max)
      seen.rested_at = now;
  }
  if (now < second_due_)
    return false;
  second_due_ = now + std::chrono::seconds{1};
  look_at_forecasts(tables);
  for (auto& [name, seen] : nodes) {
    seen.failures *= failures_kept_each_second;
    for (const auto& [pool, row] : tables.pools)
      if (seen.link.is_heard && tables.nodes.at(name).reach_of(row.spec.exchange) != nullptr)
        seen.noises[pool].add(fitness_of(tables, name, row.spec, 0).log);
  }
  return true;
}

void lookout::look_at_forecasts(const pool_tables& tables) {
  std::vector<reporting_node> heard;
  for (const auto& [name, row] : tables.nodes)
    if (nodes.at(name).link.is_heard && !row.has_lapsed)
      heard.push_back({name, row.run, &row.said.outlook});
  evacuations.look(heard, now);
}

void lookout::look_at_node(node_sight& seen, const node_row& row) const {
  const bool has_restarted = std::exchange(seen.run, row.run) != row.run;
  std::erase_if(seen.setbacks, [&](const auto& each) { return has_restarted || now >= each.second.until; });
  if (now >= seen.calm_from + return_wait::forgotten_after)
    seen.returns = {};
  if (has_restarted) {
    seen.returns.count_restart();
    seen.calm_from = now + seen.returns.span();
  } else if (row.has_lapsed) {
    seen.calm_from = std::max(seen.calm_from, now + seen.returns.span());
  }
  if (std::exchange(seen.heard_at, row.heard_at) != row.heard_at)
    seen.spoke = lease_now;
}

/// After an exchange's outage every node has had a setback, and none of them is at fault.
void lookout::look_at_setbacks(node_sight& seen, const node_row& row, const pool_tables& tables) const {
  for (auto at = seen.setbacks.begin(); at != seen.setbacks.end();) {
    const auto* pool = row_of(tables.pools, at->first);
    const bool reaches = pool != nullptr && row.reach_of(pool->spec.exchange) != nullptr;
    at->second.was_dark |= !reaches;
    if (!reaches || !at->second.was_dark) {
      ++at;
      continue;
    }
    at = seen.setbacks.erase(at);
    if (seen.setbacks.empty())
      seen.calm_from = now + seen.returns.span();
  }
}

void lookout::look_at_orders(const pool_state& state) {
  for (auto& [name, seen] : connections)
    if (!seen.is_live && seen.has_owner)
      seen.proof.look(state.ledger(name)->book().doubt_count(), now);
}

void lookout::look_at_proxies(
    const pool_tables& tables,
    const std::function<std::optional<egress::node_standing>(std::string_view node, std::string_view pool)>& standing) {
  for (auto& [name, seen] : nodes) {
    seen.proxies.clear();
    for (const auto& [pool, row] : tables.pools)
      if (const auto said = standing(name, pool))
        seen.proxies.emplace(pool, *said);
    std::erase_if(seen.banned_at, [&tables](const auto& each) { return !tables.pools.contains(each.first); });
    for (const auto& [pool, said] : seen.proxies)
      if (said.is_banned)
        seen.banned_at[pool] = now;
  }
}

void lookout::look_at_master(const std::string& name) {
  constexpr std::chrono::seconds margin{1}; // a master that has hung is replaced by then
  if (std::exchange(master_, name) != name)
    master_since_ = lease_now;
  const auto* seen = row_of(nodes, name);
  const auto since = seen != nullptr ? std::max(seen->spoke, master_since_) : master_since_;
  silent_master = lease_now - since > node_lease + margin ? name : std::string{};
}

void lookout::look_at_connection(const std::string& name, const connection_row& row) {
  auto& seen = connections.try_emplace(name, connection_sight{now, row.epoch, false, false, now}).first->second;
  const bool had_owner = std::exchange(seen.has_owner, !row.node.empty());
  auto* loser = seen.epoch != row.epoch && had_owner ? row_of(nodes, row.before) : nullptr;
  const bool has_failed = row.cause == move_cause::failed;
  if (loser != nullptr && (has_failed || row.cause == move_cause::lost)) {
    if (now - std::exchange(loser->failed, now) > node_lease) { // once for all that it had
      ++loser->failures;
      loser->returns.count_loss();
    }
    loser->calm_from =
        std::max({loser->calm_from, now + loser->returns.span(), has_failed ? now + calm_after_failure : now});
    seen.vain_moves += has_failed ? 1 : 0;
    // The probe can be back before the log has the move that its failure has caused.
    const bool was_dark = seen.dark_at != base::time_point{} && now - seen.dark_at <= node_lease;
    if (has_failed)
      loser->setbacks[row.pool] = {now + calm_after_failure, name + ": " + row.why, was_dark};
  }
  if (auto* owner = row.said.is_live && (!seen.is_live || seen.epoch != row.epoch) ? row_of(nodes, row.node) : nullptr)
    owner->setbacks.erase(row.pool);
  const std::tuple is{row.epoch, row.said.is_live, !row.heir.empty()};
  if (auto was = std::tie(seen.epoch, seen.is_live, seen.is_moving); was != is) {
    was = is;
    seen.since = now;
    seen.proof = {};
  }
  seen.vain_moves = seen.is_live ? 0 : seen.vain_moves;
}

fitness lookout::fitness_of(const pool_tables& tables, const std::string& node, const pool_spec& pool,
                            std::uint32_t count) const {
  const auto& row = tables.nodes.at(node);
  const auto* way = row.reach_of(pool.exchange);
  const auto* proxies = row_of(nodes.at(node).proxies, pool.name);
  return fitness{{way != nullptr ? way->round_trip_us : 1'000'000,
                  (way != nullptr ? way->jitter_us : 0) + row.said.lateness_us, row.said.cpu_permille, count,
                  pool.rules.node_max, row.said.memory_permille, row.said.clock_error_us, nodes.at(node).failures,
                  proxies != nullptr ? proxies->ready_permille : 1000}};
}

} // namespace cafnode::pool
