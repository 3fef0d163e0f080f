#include "control/cluster/placement_price.hpp"

namespace cafnode::control {

namespace {

using base::duration;
using namespace std::chrono_literals;

std::optional<duration> trip_between(const cluster::cluster_view& view, const std::string& from,
                                     const std::string& to) {
  if (from == to)
    return duration{};
  if (const auto* row = view.find(from))
    for (const auto& each : row->about.sees)
      if (each.node == to && each.round_trip_us != 0)
        return std::chrono::microseconds{each.round_trip_us};
  return std::nullopt;
}

using trip_table = std::vector<std::vector<duration>>; // the master is the first

/// Until most voters, without the master, have done what takes each of them so long.
template<class Takes>
duration until_most(const trip_table& trips, Takes takes) {
  std::vector<duration> all;
  for (std::size_t each = 1; each < trips.size(); ++each)
    all.push_back(takes(each));
  std::ranges::sort(all);
  return all[trips.size() / 2];
}

/// The longer of the votes with the first commit, and the lease as the voters tell of it.
duration takeover_by(std::size_t heir, const trip_table& trips, const consensus::log_status& log) {
  const consensus::tuning limits{log.lease};
  const auto via = [&](std::size_t voter) { return (trips[0][voter] + trips[voter][heir]) / 2; };
  const auto backed = until_most(trips, [&](auto each) {
    return via(each) + std::max<duration>(limits.grace(), trips[0][each] < 5ms ? 8ms : 80ms);
  });
  const auto round = until_most(trips, [&](auto each) { return trips[heir][each] + log.write_took; });
  return std::max(backed + 2 * round,
                  until_most(trips, [&](auto each) { return via(each) + limits.lease_over(trips[0][each]); }));
}

} // namespace

std::optional<placement_price> price_of(const consensus::roster& members, const consensus::log_status& log,
                                        const cluster::cluster_view& view) {
  placement_price price;
  price.survives_region = true;
  for (const auto& one : members.seats) {
    if (one.votes())
      price.voters.insert(one.node == log.master ? price.voters.begin() : price.voters.end(), one.node);
    price.survives_region &= members.is_majority([&](auto each) { return members.find(each)->region != one.region; });
  }
  trip_table trips;
  for (const auto& from : price.voters) {
    trips.emplace_back();
    for (const auto& to : price.voters) {
      const auto trip = trip_between(view, from, to);
      if (!trip)
        return std::nullopt;
      trips.back().push_back(*trip);
    }
  }
  if (trips.empty())
    return std::nullopt;
  auto of_master = trips.front();
  std::ranges::sort(of_master);
  price.commit = of_master[trips.size() / 2] + log.write_took;
  for (std::size_t heir = 1; heir < trips.size() && trips.size() > 2; ++heir)
    price.takeover = std::max(price.takeover.value_or(duration{}), takeover_by(heir, trips, log));
  return price;
}

std::optional<consensus::roster> roster_for(bool is_metro, const consensus::log_status& log) {
  std::vector<consensus::seat> nodes;
  for (const auto& each : log.seats)
    nodes.insert(each.sits.node == log.master ? nodes.begin() : nodes.end(), each.sits);
  if (is_metro != log.wanted.metro.empty())
    return consensus::roster{nodes};
  for (auto& each : nodes)
    each.has = consensus::suffrage::learner;
  for (const auto& each : nodes)
    if (auto found = consensus::first_roster({3, is_metro ? each.region : ""}, nodes))
      return found;
  return std::nullopt;
}

} // namespace cafnode::control
