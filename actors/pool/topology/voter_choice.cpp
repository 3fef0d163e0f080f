#include "actors/pool/topology/voter_choice.hpp"

#include <algorithm>
#include <optional>

namespace cafnode::pool {

namespace {

/// The other voters in its region.
std::size_t voters_beside(const topology_problem& problem, const voter_set& voters, std::size_t node) {
  std::size_t count = 0;
  for (std::size_t each = 0; problem.are_voters_spread && each < voters.size(); ++each)
    count += voters[each] && each != node && problem.nodes[each].region == problem.nodes[node].region ? 1 : 0;
  return count;
}

voter_set nearest_voters(const topology_problem& problem, std::size_t master) {
  voter_set voters(problem.nodes.size());
  voters[master] = true;
  const auto rank = [&](std::size_t node) {
    return std::pair{voters_beside(problem, voters, node), problem.trips_us[master][node]};
  };
  for (auto left = std::ranges::count(problem.voters, true) - 1; left > 0; --left) {
    std::optional<std::size_t> best;
    for (std::size_t each = 0; each < voters.size(); ++each)
      if (!voters[each] && problem.nodes[each].may_vote && (!best || rank(each) < rank(*best)))
        best = each;
    if (!best)
      return {};
    voters[*best] = true;
  }
  return voters;
}

} // namespace

std::int64_t quorum_trip_us(const topology_problem& problem, std::size_t master, const voter_set& voters) {
  std::vector<std::int64_t> trips;
  for (std::size_t each = 0; each < voters.size(); ++each)
    if (voters[each])
      trips.push_back(problem.trips_us[master][each]);
  std::ranges::sort(trips);
  return trips[trips.size() / 2];
}

bool are_voters_allowed(const topology_problem& problem, const voter_set& voters) {
  std::size_t most = 0, least = voters.size();
  for (std::size_t each = 0; each < voters.size(); ++each) {
    if (voters[each] && !problem.nodes[each].may_vote)
      return false;
    if (voters[each])
      most = std::max(most, voters_beside(problem, voters, each));
    else if (problem.nodes[each].may_vote)
      least = std::min(least, voters_beside(problem, voters, each));
  }
  return least >= most;
}

voter_set choose_voters(const topology_problem& problem, std::size_t master) {
  auto voters = problem.nodes[master].may_vote ? nearest_voters(problem, master) : voter_set{};
  if (voters.empty())
    return voters;
  const auto trip_max_us = quorum_trip_us(problem, master, voters) + problem.gain_min_us;
  for (std::size_t old = 0; old < voters.size(); ++old)
    for (std::size_t next = 0; problem.voters[old] && !voters[old] && next < voters.size(); ++next) {
      if (!voters[next] || problem.voters[next] || next == master)
        continue;
      auto kept = voters;
      kept[old] = true;
      kept[next] = false;
      if (are_voters_allowed(problem, kept) && quorum_trip_us(problem, master, kept) <= trip_max_us)
        voters = std::move(kept);
    }
  return voters;
}

} // namespace cafnode::pool
