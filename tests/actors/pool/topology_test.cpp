#include "actors/pool/topology/topology_plan.hpp"
#include "actors/pool/topology/voter_choice.hpp"
#include "runtime/base/rng.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

namespace cafnode::pool {

namespace {

/// Four or five nodes, of which two may share a host, and two pools as the coordinator might have dealt them out.
std::optional<topology_problem> small_topology(std::uint64_t seed) {
  base::rng chance{seed};
  const auto draw = [&chance](std::int64_t least, std::int64_t most) {
    return static_cast<std::uint32_t>(chance.between(least, most));
  };
  topology_problem made;
  const std::size_t nodes = draw(4, 5);
  made.trips_us.assign(nodes, std::vector<std::int64_t>(nodes));
  for (std::size_t node = 0; node < nodes; ++node) {
    made.nodes.push_back({node % 3, node == 3 && chance.chance(1, 3) ? 0 : node});
    made.voters.push_back(node < 3);
    for (std::size_t other = 0; other < node; ++other)
      made.trips_us[node][other] = made.trips_us[other][node] =
          node % 3 == other % 3 ? draw(200, 2'000) : draw(5'000, 240'000);
  }
  const auto node_max = draw(2, 5);
  for (std::size_t number = 0; number < 2; ++number) {
    auto& pool = made.pools.emplace_back(
        topology_pool{number * draw(0, 1), static_cast<conf::pool_balance>(draw(0, 2)), node_max, draw(0, 1)});
    for (std::size_t node = 0; node < nodes; ++node)
      pool.sites.push_back({pool.exchange == number ? draw(1'000, 240'000) : made.pools[0].sites[node].latency_us,
                            chance.chance(1, 6) ? 0U : 9U});
    pool.sites[0].now = draw(1, 4);
  }
  const auto dealt = layout_search{made, {2, std::vector<std::int64_t>(nodes)}}.deal(0);
  for (std::size_t pool = 0; dealt && pool < 2; ++pool)
    for (std::size_t node = 0; node < nodes; ++node)
      made.pools[pool].sites[node].now = static_cast<std::uint32_t>(dealt->count(pool, node));
  return dealt ? std::optional{made} : std::nullopt;
}

/// Every balanced layout that planned moves can reach. Connections cannot change places while all hosts are full.
std::vector<connection_layout> reachable_layouts(const topology_problem& problem) {
  const auto nodes = problem.nodes.size();
  const auto counts_of = [nodes](const connection_layout& layout) {
    std::int64_t digits = 0;
    for (std::size_t each = 0; each < 2 * nodes; ++each)
      digits = 10 * digits + layout.count(each / nodes, each % nodes);
    return digits;
  };
  std::vector all{connection_layout::present(problem)};
  std::set seen{counts_of(all[0])};
  for (std::size_t from = 0; from < all.size(); ++from) {
    auto layout = all[from];
    for (std::size_t each = 0; each < 2 * nodes * nodes; ++each)
      if (const layout_move move{each / nodes / nodes, each / nodes % nodes, each % nodes}; layout.is_possible(move)) {
        layout.apply(move);
        if (seen.insert(counts_of(layout)).second)
          all.push_back(layout);
        layout.apply({move.pool, move.to, move.from});
      }
  }
  std::erase_if(all, [](const connection_layout& each) { return each.balancing_move(0) || each.balancing_move(1); });
  return all;
}

std::int64_t exhaustive_mean_us(const topology_problem& problem) {
  const auto nodes = problem.nodes.size();
  const auto layouts = reachable_layouts(problem);
  std::int64_t connections = 0;
  for (const auto& pool : problem.pools)
    for (const auto& site : pool.sites)
      connections += site.now;
  auto best = INT64_MAX;
  voter_set voters = problem.voters;
  do {
    for (std::size_t master = 0; are_voters_allowed(problem, voters) && master < nodes; ++master) {
      const layout_search sums{problem, order_latencies(problem, master, voters)};
      for (std::size_t each = 0; voters[master] && each < layouts.size(); ++each)
        best = std::min(best, sums.latency_sum_us(layouts[each]));
    }
  } while (std::prev_permutation(voters.begin(), voters.end()));
  return best / connections;
}

topology_problem three_regions() {
  return {{{0, 0}, {1, 1}, {2, 2}},
          {{0, conf::pool_balance::none, 30, 0, {{200'000, 9, 2}, {100'000, 9, 1}, {2'000, 9, 0}}}},
          {{0, 70'000, 230'000}, {70'000, 0, 160'000}, {230'000, 160'000, 0}},
          0,
          {true, true, true},
          true,
          500};
}

} // namespace

TEST_CASE("a plan is within 5 % of the best by exhaustive search, and each of its moves finds room") {
  int planned = 0;
  for (std::uint64_t seed = 1; seed <= 2'000; ++seed) {
    const auto problem = small_topology(seed);
    if (!problem)
      continue;
    CAPTURE(seed);
    const auto plan = plan_topology(*problem);
    CHECK(plan.planned_us * 100 <= exhaustive_mean_us(*problem) * 105);
    CHECK((are_voters_allowed(*problem, plan.voters) && plan.voters[plan.master]));
    auto layout = connection_layout::present(*problem);
    for (const auto& each : plan.moves) {
      CHECK(layout.is_possible(each));
      layout.apply(each);
    }
    CHECK((!layout.balancing_move(0) && !layout.balancing_move(1)));
    planned += plan.moves.empty() ? 0 : 1;
  }
  CHECK(planned > 1'000);
}

TEST_CASE("a plan keeps to pins, limits and the balance, and makes no change for a trifle") {
  auto problem = three_regions();
  auto& pool = problem.pools[0];
  std::size_t moves = 0;
  SUBCASE("free") {
    moves = 3;
  }
  SUBCASE("pinned") {
    pool.sites[0].pinned = 2;
    moves = 1;
  }
  SUBCASE("balanced") {
    pool.balance = conf::pool_balance::regions;
    moves = 1;
  }
  SUBCASE("limited") {
    pool.node_max = 2;
    moves = 2;
  }
  SUBCASE("a trifle") {
    pool.sites[0].latency_us = pool.sites[1].latency_us = 2'400;
  }
  const auto plan = plan_topology(problem);
  CHECK((plan.moves.size() == moves && plan.master == 0));
}

TEST_CASE("the master goes where commits are quickest, if it may") {
  auto problem = three_regions();
  problem.pools[0].commits = 1;
  problem.pools[0].sites = {{}, {1'000, 9, 3}, {}};
  CHECK(plan_topology(problem).master == 1);
  CHECK(plan_topology(problem).planned_us == 71'000);
  problem.nodes[1].may_lead = false;
  CHECK(plan_topology(problem).master == 0);
}

} // namespace cafnode::pool
