#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t lease_tick_us = 50'000;
constexpr std::int64_t node_lease_us = 3'090'000; // with the master's margin for drift
constexpr std::int64_t restart_us = log_second;

struct lease_end {
  std::int64_t at_us = 0; // by when the log has it
  bool has_lost_node = false;
};

lease_end stated_end(const run_evidence& run, const known_lease& lease) {
  const auto& bounds = run.bounds;
  const auto latency_us = lease_tick_us + bounds.commit_us;
  lease_end end{lease.renewed_us + lease.timeout_us + latency_us};
  for (const auto& lost : run.history.node_ends) {
    // The loss of a region can take the master along with this node.
    const auto is_master_with_it = [&lost](const node_end& each) {
      return each.was_master && each.at_us == lost.at_us;
    };
    const auto election_us = std::ranges::any_of(run.history.node_ends, is_master_with_it) ? bounds.election_us : 0;
    const auto held = lease.last_at.find(lost.node);
    if (held == lease.last_at.end() || held->second + lease.timeout_us + latency_us < lost.at_us)
      continue;
    auto at_us = lost.at_us + election_us + std::max(lease.timeout_us + node_lease_us - 3 * log_second, node_lease_us);
    at_us += (lost.back_us < at_us ? restart_us : 0) + 2 * latency_us; // the node's loss, then the lease's end
    end = {std::max(end.at_us, at_us), end.has_lost_node || held->second == lease.renewed_us};
  }
  return end;
}

/// The node that took the last renewal ends the lease by itself, if it has run ever since.
std::uint32_t counting_nodes(const run_evidence& run, const known_lease& lease) {
  std::uint32_t nodes = 0;
  for (const auto& [node, at_us] : lease.last_at) {
    const auto has_ended = [&, node = node](const node_end& each) {
      return each.node == node && each.back_us >= lease.confirmed_us;
    };
    if (at_us == lease.confirmed_us && at_us == lease.renewed_us &&
        std::ranges::none_of(run.history.node_ends, has_ended))
      nodes |= 1U << node;
  }
  return nodes;
}

void check_bound(run_evidence& run, const traced_order& order, const known_lease& lease) {
  const auto end = stated_end(run, lease);
  // A holder that is frozen or cut off has to be given up first, and its successor counts the lease once more.
  const auto grace_us = run.bounds.election_us + node_lease_us + lease.timeout_us;
  run.check_cancel_time("lease_late", order, {end.at_us, grace_us, counting_nodes(run, lease)},
                        fmt::format("lease {} was renewed last at {} ms, for {} ms", order.owner->lease,
                                    lease.renewed_us / 1000, lease.timeout_us / 1000));
  const auto* last = order.attempts.back();
  if (!last->lives() && last->over_us < lease.renewed_us + lease.timeout_us)
    return;
  ++run.found.teeth["lease_held_to_bound"];
  run.found.teeth["lease_lost_with_node"] += end.has_lost_node ? 1 : 0;
}

/// When the stream first told of the end of each lease.
std::map<std::uint64_t, std::int64_t> ends_told(const strategy_history& history) {
  std::map<std::uint64_t, std::int64_t> ends;
  for (const auto& [number, lease] : history.leases)
    ends[number] = lease.ended_us;
  for (const auto& reading : history.readings)
    for (const auto& each : reading.events) {
      const auto& view = each.what->order;
      const auto order = view.reason == "lease_ended" ? std::ranges::find(history.orders, view.id, &strategy_order::id)
                                                      : history.orders.end();
      if (order != history.orders.end() && ends.contains(order->lease))
        ends[order->lease] = std::min(ends[order->lease], each.at_us);
    }
  return ends;
}

/// A node that counts a lease and is lost or cut off gives no more time than it can vouch for: that is the safe side.
bool lost_its_node(const strategy_history& history, const known_lease& lease, std::int64_t ended_us) {
  return std::ranges::any_of(history.absences, [&](const node_absence& each) {
    return lease.last_at.contains(each.node) && each.from_us <= ended_us + lease_tick_us &&
           each.to_us >= lease.confirmed_us - lease.timeout_us;
  });
}

/// To revoke a key ends its leases.
void check_early_ends(run_evidence& run, const std::map<std::uint64_t, std::int64_t>& ends) {
  const auto& history = run.history;
  const bool revokes =
      std::ranges::any_of(history.changes, [](const auto& each) { return each.what.kind == change_kind::revoke_key; });
  if (revokes)
    return;
  for (const auto& [number, lease] : history.leases)
    if (!lease.is_released && ends.at(number) < lease.confirmed_us + lease.timeout_us * 99 / 100)
      run.blame("lease_early", nullptr, ends.at(number),
                fmt::format("lease {} was renewed at {} ms, for {} ms", number, lease.confirmed_us / 1000,
                            lease.timeout_us / 1000),
                excuse_if(lost_its_node(history, lease, ends.at(number)), excuse::lease_ends_early));
}

} // namespace

void check_leases(run_evidence& run) {
  const auto ends = ends_told(run.history);
  check_early_ends(run, ends);
  for (const auto& one : run.arrivals)
    if (const auto* owner = one.order->owner;
        owner != nullptr && owner->lease != 0 && ends.at(owner->lease) < one.from_us)
      run.blame("lease_passed", one.order, one.step->at_us,
                fmt::format("lease {} had ended by {} ms", owner->lease, ends.at(owner->lease) / 1000));
  for (const auto& [name, order] : run.orders) {
    if (order.owner == nullptr || order.owner->lease == 0)
      continue;
    const auto& lease = run.history.leases.at(order.owner->lease);
    if (lease.is_kept && ends.at(order.owner->lease) == never_us)
      continue;
    if (order.lives())
      run.blame("lease_outlived", &order, run.history.rest_us,
                fmt::format("nobody renews lease {}", order.owner->lease));
    check_bound(run, order, lease);
  }
}

} // namespace cafnode::chaos
