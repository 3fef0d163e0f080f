#include "actors/pool/plan/lookout.hpp"

#include "actors/orders/rollback_check.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/session/kept_refusal.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::minutes setback_max{10}; // for a node that has no room for a spare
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
  }
  strangers = static_cast<std::size_t>(std::ranges::count_if(links, [&](const linked_node& each) {
    const auto* row = row_of(tables.nodes, each.node);
    return each.is_heard && (row == nullptr || (!row->is.offers.empty() && row->said.reaches.empty()));
  }));
  for (const auto& [name, row] : tables.connections) {
    look_at_connection(tables, name, row);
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
  std::erase_if(seen.setbacks, [&](const auto& each) {
    const auto& [pool, known] = each;
    return has_restarted || now >= known.until || row.said.logins_of(pool) != known.logins;
  });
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

void lookout::count_loss(node_sight& loser) const {
  if (now - std::exchange(loser.failed, now) > node_lease) { // once for all that it had
    ++loser.failures;
    loser.returns.count_loss();
  }
  loser.calm_from = std::max(loser.calm_from, now + loser.returns.span());
}

/// A connection that fails on the next node too has a fault of the account or the exchange, which counts against none.
void lookout::look_at_connection(const pool_tables& tables, const std::string& name, const connection_row& row) {
  auto& seen = connections.try_emplace(name, connection_sight{now, row.epoch, false, false, now}).first->second;
  const bool had_owner = std::exchange(seen.has_owner, !row.node.empty());
  auto* loser = seen.epoch != row.epoch && had_owner ? row_of(nodes, row.before) : nullptr;
  if (loser != nullptr && row.cause == move_cause::lost)
    count_loss(*loser);
  if (loser != nullptr && row.cause == move_cause::failed) {
    seen.suspect = seen.vain_moves++ == 0 ? row.before : std::string{};
    loser->setbacks[row.pool] = {now + setback_max, name + ": " + row.why,
                                 tables.nodes.at(row.before).said.logins_of(row.pool)};
  }
  if (auto* owner =
          row.said.is_live && (!seen.is_live || seen.epoch != row.epoch) ? row_of(nodes, row.node) : nullptr) {
    owner->setbacks.erase(row.pool);
    if (auto* suspect = row_of(nodes, std::exchange(seen.suspect, {})))
      count_loss(*suspect);
  }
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
