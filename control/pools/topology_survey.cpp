#include "control/pools/topology_survey.hpp"

#include "actors/pool/plan/coordinator.hpp"
#include "actors/pool/topology/topology_plan.hpp"
#include "control/pools/order_wait.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

// Less is noise.
constexpr std::int64_t topology_gain_min_us = 500;
constexpr std::int64_t topology_gain_min_percent = 3;

std::int64_t gain_min_us_of(const pool::topology_problem& problem) {
  const auto latencies = pool::order_latencies(problem, problem.master, problem.voters);
  std::int64_t sum_us = 0, count = 0;
  for (std::size_t each = 0; each < problem.pools.size(); ++each)
    for (std::size_t node = 0; const auto& site : problem.pools[each].sites) {
      sum_us += site.now * latencies[each][node++];
      count += site.now;
    }
  return std::max(topology_gain_min_us, sum_us * topology_gain_min_percent / 100 / std::max<std::int64_t>(count, 1));
}

/// A preferred node that is away or drained does not keep others from leading.
bool claims_mastership(const consensus::seat_status& seat) {
  return seat.fit.is_preferred && seat.is_heard && !seat.fit.is_draining;
}

std::vector<std::string> notes_on_seats(const consensus::log_status& log) {
  std::vector<std::string> notes;
  if (log.etcd)
    notes.emplace_back("The master stays, and the latencies leave out its writes to etcd: only it measures those.");
  for (const auto& each : log.seats)
    if (!each.is_heard)
      notes.push_back(each.sits.node + " is not heard, and is left out.");
    else if (each.fit.is_draining)
      notes.push_back(each.sits.node + " is drained or evacuated, and gets nothing.");
    else if (claims_mastership(each))
      notes.push_back(each.sits.node + " has cluster.preferred, so no node without it is made master.");
  const auto voters = std::ranges::count_if(log.seats, [](const auto& each) { return each.sits.votes(); });
  if (log.is_by_hand && std::cmp_greater(voters, log.wanted.voters))
    notes.push_back(fmt::format(
        "{} nodes vote, and cluster.voters is {}. A plan keeps their number: `cafctl node demote` lowers it.", voters,
        log.wanted.voters));
  return notes;
}

std::size_t index_in(std::vector<std::string>& names, const std::string& name) {
  const auto index = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
  if (index == names.size())
    names.push_back(name);
  return index;
}

/// Fills a survey step by step. Each step gives what stands in the way; empty: nothing.
class surveyor {
public:
  surveyor(const pool::pool_picture& picture, topology_survey& into) : picture_{picture}, into_{into} {}

  std::string add_nodes(const consensus::log_status& log) {
    const bool has_preferred = std::ranges::any_of(log.seats, claims_mastership);
    std::vector<std::string> regions, hosts;
    auto& problem = into_.problem;
    for (const auto& seat : log.seats) {
      const auto& name = seat.sits.node;
      if (!seat.is_heard && seat.sits.votes() && !log.etcd)
        return "the voter " + name + " is not heard";
      if (!seat.is_heard)
        continue;
      const auto* row = pool::row_of(picture_.tables().nodes, name);
      const bool is_well = !seat.fit.is_draining && (row == nullptr || !pool::is_near_limit(row->said.outlook, {}));
      const bool is_placed = log.wanted.metro.empty() || log.wanted.metro == seat.sits.region;
      problem.master = name == log.master ? problem.nodes.size() : problem.master;
      problem.nodes.push_back({index_in(regions, seat.sits.region),
                               index_in(hosts, row != nullptr ? row->is.host : name),
                               seat.sits.votes() || (is_well && is_placed && !log.is_by_hand),
                               !log.etcd && is_well && is_placed && (seat.fit.is_preferred || !has_preferred)});
      problem.voters.push_back(seat.sits.votes());
      into_.nodes.push_back(name);
      into_.regions.push_back(seat.sits.region);
    }
    problem.has_quorum_trip = !log.etcd;
    problem.are_voters_spread = log.wanted.metro.empty();
    return std::ranges::count(into_.nodes, log.master) == 0 ? "there is no master" : "";
  }

  std::string add_trips(const cluster::cluster_view& view) {
    for (const auto& from : into_.nodes) {
      auto& row = into_.problem.trips_us.emplace_back();
      for (const auto& to : into_.nodes) {
        row.push_back(round_trip_us(view, from, to));
        if (row.back() == 0 && from != to)
          return fmt::format("the round trip between {} and {} is not known", from, to);
      }
    }
    return {};
  }

  std::string add_pool(const pool::pool_spec& spec) {
    const pool::node_selector selector{picture_.tables(), picture_.seen, spec};
    into_.pools.push_back(spec.name);
    into_.movable.emplace_back(into_.nodes.size());
    auto& added =
        into_.problem.pools.emplace_back(pool::topology_pool{index_in(exchanges_, spec.exchange), spec.rules.balance,
                                                             spec.rules.node_max, commits_of(spec.rules.durability)});
    for (const auto& name : into_.nodes)
      added.sites.push_back(site_of(selector.find(name), spec));
    return add_connections(spec, added);
  }

private:
  /// A node that is not well, or whose latency is wild, keeps what it has and gets no more.
  static pool::topology_site site_of(const pool::node_selector::candidate* node, const pool::pool_spec& spec) {
    const auto* way = node != nullptr ? node->row.reach_of(spec.exchange) : nullptr;
    if (way == nullptr)
      return {};
    const bool takes_more = node->veto.empty() && node->setback == nullptr && !node->is_unstable &&
                            !node->is_evacuated && !pool::is_near_limit(node->row.said.outlook, spec.exchange);
    const auto more = takes_more ? std::max<std::int64_t>(node->proxy_room.value_or(spec.count), 0) : 0;
    return {settled_latency_us(*way), static_cast<std::uint32_t>(node->connections + more)};
  }

  /// One slow probe raises the mean by an eighth of its excess, and the jitter by twice that.
  static std::int64_t settled_latency_us(const pool::reach& way) {
    return std::max<std::int64_t>(std::int64_t{way.round_trip_us} - way.jitter_us / 2, 1);
  }

  std::string add_connections(const pool::pool_spec& spec, pool::topology_pool& added) {
    std::vector<std::pair<std::size_t, std::string>> by_orders;
    for (const auto& [name, row] : picture_.tables().connections)
      if (row.pool == spec.name && row.number <= spec.count)
        by_orders.emplace_back(picture_.state.ledger(name)->live_count(), name);
    std::ranges::sort(by_orders, std::greater{});
    for (const auto& [orders, name] : by_orders) {
      const auto& row = picture_.tables().connections.at(name);
      const auto node = static_cast<std::size_t>(std::ranges::find(into_.nodes, row.node) - into_.nodes.begin());
      if (node == into_.nodes.size() || !row.takes_orders())
        return name + " is not live, or is moving";
      auto& site = added.sites[node];
      if (site.latency_us == 0)
        return fmt::format("the latency from {} to {} is not known", row.node, spec.exchange);
      ++site.now;
      if (pool::is_direct(spec) && row.number == pool::home_number) {
        ++site.pinned;
        into_.notes.push_back(name + " stays: it is the home of " + spec.name +
                              (row.cause == pool::move_cause::asked ? ", and a person has put it there: `conn move " +
                                                                          name + "` sends it to the nearest other node."
                                                                    : ", which goes to the nearest node."));
      } else if (pool::orders_bound_to(picture_.state, name) != 0) {
        ++site.pinned;
        into_.notes.push_back(name + " stays: a move would cancel its orders with `after_loss: cancel`.");
      } else {
        into_.movable.back()[node].push_back(name);
      }
    }
    return {};
  }

  const pool::pool_picture& picture_;
  topology_survey& into_;
  std::vector<std::string> exchanges_;
};

} // namespace

base::result<topology_survey, std::string> survey_topology(const pool::pool_picture& picture,
                                                           const consensus::log_status& log,
                                                           const cluster::cluster_view& view) {
  topology_survey made;
  made.notes = notes_on_seats(log);
  surveyor steps{picture, made};
  auto why = steps.add_nodes(log);
  if (why.empty())
    why = steps.add_trips(view);
  for (const auto& [name, row] : picture.tables().pools)
    if (why.empty() && row.spec.count != 0)
      why = steps.add_pool(row.spec);
  if (why.empty() && made.pools.empty())
    why = "there is no pool";
  if (!why.empty())
    return base::failure{std::move(why)};
  made.problem.gain_min_us = gain_min_us_of(made.problem);
  return made;
}

} // namespace cafnode::control
