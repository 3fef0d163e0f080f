#include "actors/pool/topology/topology_plan.hpp"

#include "actors/pool/topology/voter_choice.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

constexpr std::size_t tries_per_draft = 20'000;
constexpr std::size_t tries_in_all = 250'000;

/// For each master. A small cluster gets many, since one connection weighs much there.
std::size_t deals_for(std::int64_t connections) {
  return static_cast<std::size_t>(std::clamp<std::int64_t>(400 / std::max<std::int64_t>(connections, 1), 4, 24));
}

struct topology_draft {
  std::size_t master = 0;
  voter_set voters;
  layout_search search;
  connection_layout layout;
  std::int64_t surcharge_us = 0; // for changing the master or the voters

  [[nodiscard]] std::int64_t cost_us() const { return search.cost_us(layout) + surcharge_us; }
};

std::int64_t connections_in(const topology_problem& problem) {
  std::int64_t count = 0;
  for (const auto& pool : problem.pools)
    for (const auto& site : pool.sites)
      count += site.now;
  return count;
}

void add_drafts(const topology_problem& problem, std::size_t master, std::vector<topology_draft>& into) {
  auto voters = problem.nodes[master].may_lead ? choose_voters(problem, master) : voter_set{};
  if (voters.empty() && master == problem.master)
    voters = problem.voters;
  if (voters.empty())
    return;
  const layout_search search{problem, order_latencies(problem, master, voters)};
  const bool changes_log = master != problem.master || voters != problem.voters;
  const auto surcharge_us = changes_log ? problem.gain_min_us * connections_in(problem) : 0;
  into.push_back({master, voters, search, connection_layout::present(problem), surcharge_us});
  for (std::size_t variant = 0; variant < deals_for(connections_in(problem)); ++variant)
    if (auto layout = search.deal(variant))
      into.push_back({master, voters, search, std::move(*layout), surcharge_us});
}

std::optional<layout_move> move_towards(const topology_problem& problem, const connection_layout& now,
                                        const connection_layout& wanted) {
  for (std::size_t pool = 0; pool < problem.pools.size(); ++pool)
    for (std::size_t from = 0; from < problem.nodes.size(); ++from)
      for (std::size_t to = 0; now.count(pool, from) > wanted.count(pool, from) && to < problem.nodes.size(); ++to)
        if (now.count(pool, to) < wanted.count(pool, to) && now.is_possible({pool, from, to}))
          return layout_move{pool, from, to};
  return std::nullopt;
}

/// Where connections have to change places between full hosts, one steps aside to any node with room.
std::optional<layout_move> move_aside(const topology_problem& problem, connection_layout now,
                                      const connection_layout& wanted) {
  for (std::size_t pool = 0; pool < problem.pools.size(); ++pool)
    for (std::size_t from = 0; from < problem.nodes.size(); ++from)
      for (std::size_t to = 0; now.count(pool, from) > wanted.count(pool, from) && to < problem.nodes.size(); ++to) {
        if (!now.is_possible({pool, from, to}))
          continue;
        now.apply({pool, from, to});
        if (move_towards(problem, now, wanted))
          return layout_move{pool, from, to};
        now.apply({pool, to, from});
      }
  return std::nullopt;
}

/// Applies them to `now`. None: there is no room to get there.
std::optional<std::vector<layout_move>> moves_towards(const topology_problem& problem, connection_layout& now,
                                                      const connection_layout& wanted) {
  std::vector<layout_move> moves;
  for (;;) {
    auto next = move_towards(problem, now, wanted);
    if (!next)
      next = move_aside(problem, now, wanted);
    if (!next)
      return now.has_counts_of(wanted) ? std::optional{std::move(moves)} : std::nullopt;
    now.apply(moves.emplace_back(*next));
  }
}

} // namespace

latency_table order_latencies(const topology_problem& problem, std::size_t master, const voter_set& voters) {
  const auto quorum_us = problem.has_quorum_trip ? quorum_trip_us(problem, master, voters) : 0;
  latency_table all;
  for (const auto& pool : problem.pools) {
    auto& row = all.emplace_back();
    for (const auto& site : pool.sites)
      row.push_back(site.latency_us + pool.commits * (problem.trips_us[row.size()][master] + quorum_us));
  }
  return all;
}

topology_plan plan_topology(const topology_problem& problem) {
  const auto count = std::max<std::int64_t>(connections_in(problem), 1);
  auto reached = connection_layout::present(problem);
  const auto now_us =
      layout_search{problem, order_latencies(problem, problem.master, problem.voters)}.latency_sum_us(reached);
  topology_plan best{problem.master, problem.voters, {}, now_us / count, now_us / count};
  std::vector<topology_draft> drafts;
  for (std::size_t master = 0; master < problem.nodes.size(); ++master)
    add_drafts(problem, master, drafts);
  std::ranges::stable_sort(drafts, {}, &topology_draft::cost_us);
  auto best_cost_us = now_us;
  auto tries_left = tries_in_all;
  for (auto& draft : drafts) {
    tries_left -= draft.search.improve(draft.layout, std::min(tries_left, tries_per_draft));
    if (draft.cost_us() >= best_cost_us)
      continue;
    reached = connection_layout::present(problem);
    auto moves = moves_towards(problem, reached, draft.layout);
    if (const auto cost_us = draft.search.cost_us(reached) + draft.surcharge_us; moves && cost_us < best_cost_us) {
      best_cost_us = cost_us;
      best = {draft.master, draft.voters, std::move(*moves), now_us / count,
              draft.search.latency_sum_us(reached) / count};
    }
  }
  return best;
}

} // namespace cafnode::pool
