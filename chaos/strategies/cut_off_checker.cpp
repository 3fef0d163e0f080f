// What a node does without a master. Only runs whose faults are all cuts between nodes are held to these times.
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t noticed_after_us = 2'500'000; // from a node's last commit to the start of its absence
constexpr std::int64_t lease_left_us = 600'000;      // from then to the end of its node lease, with two ticks
constexpr std::int64_t unwritten_us = 600'000;       // for which a node leaves a halt's cancels to the log, likewise
constexpr std::int64_t cancel_alone_us = 1'500'000;  // the relay's patience with the log, and the way to the exchange
constexpr std::int64_t way_us = 100'000;             // from a node's socket to the exchange

/// Each attempt that the node knew of when it was cut off must be gone `wait_us` after `since_us`, or soon after.
void check_gone(run_evidence& run, const std::string& rule, const traced_order& order, const node_absence& absence,
                std::int64_t since_us, std::int64_t wait_us) {
  const auto by_us = since_us + wait_us + cancel_alone_us;
  const auto known_us = absence.from_us - noticed_after_us - run.bounds.commit_us;
  for (const auto* each : order.attempts) {
    if (by_us > absence.to_us || each->placed_us > known_us || !each->lived_at(since_us))
      continue;
    ++run.found.teeth[rule == "lease_needs_master" ? "lease_ended_alone" : "halted_alone"];
    if (each->lived_at(by_us))
      run.blame(rule, &order, by_us,
                fmt::format("node {} reached no master, and had to cancel it from {} ms on", absence.node + 1,
                            (since_us + wait_us) / 1000));
  }
}

void check_lease(run_evidence& run, const traced_order& order, const node_absence& absence) {
  const auto& lease = run.history.leases.at(order.owner->lease);
  const auto confirmed = lease.confirmed_at.find(absence.node);
  const auto last = lease.last_at.find(absence.node);
  if (confirmed == lease.confirmed_at.end() || last == lease.last_at.end() || confirmed->second > absence.from_us ||
      confirmed->second + lease.timeout_us < absence.from_us - noticed_after_us + run.bounds.commit_us)
    return; // the node may not have held it
  if (const auto moved = lease.moved_at.find(absence.node);
      moved != lease.moved_at.end() && moved->second >= confirmed->second)
    return; // it is for the other node to end it
  const auto run_out_us = std::min(last->second, absence.from_us) + lease.timeout_us;
  check_gone(run, "lease_needs_master", order, absence, absence.from_us,
             std::max<std::int64_t>(0, run_out_us - absence.from_us) + lease_left_us);
}

void check_local_halts(run_evidence& run, const traced_order& order, const node_absence& absence) {
  for (const auto& change : run.history.changes)
    if (change.what.kind == change_kind::halt && change.node == absence.node && change.done_us == never_us &&
        change.asked_us >= absence.from_us - noticed_after_us + 2 * run.bounds.commit_us &&
        change.asked_us < absence.to_us && ends_order(change.what, order))
      check_gone(run, "halt_needs_master", order, absence, change.asked_us, unwritten_us);
}

/// Whether a change that may widen was held up at this node while a newer halt of its scope was acknowledged.
bool has_crossed_change(const strategy_history& history, const node_absence& absence) {
  return std::ranges::any_of(history.changes, [&](const asked_change& older) {
    const bool may_widen = older.what.kind == change_kind::resume || older.what.is_reduce_only;
    if (!may_widen || older.node != absence.node || older.done_us != never_us ||
        older.asked_us < absence.from_us - noticed_after_us)
      return false;
    return std::ranges::any_of(history.changes, [&](const asked_change& newer) {
      return newer.what.kind == change_kind::halt && !newer.what.is_reduce_only &&
             newer.what.scope == older.what.scope && newer.asked_us > older.asked_us && newer.done_us < absence.to_us;
    });
  });
}

} // namespace

void check_cut_off_nodes(run_evidence& run) {
  if (!run.bounds.has_only_cuts)
    return;
  for (auto one : run.arrivals) {
    one.from_us = std::max(one.from_us, one.step->at_us - way_us - run.bounds.proxy_delay_us);
    check_halt_obeyed(run, one, "halt_overtaken");
  }
  for (const auto& absence : run.history.absences) {
    run.found.teeth["change_crossed"] += has_crossed_change(run.history, absence) ? 1 : 0;
    if (!absence.has_session || run.bounds.proxy_delay_us != 0) // a proxy's fault can take the session away
      continue;
    for (const auto& [name, order] : run.orders) {
      if (order.owner != nullptr && order.owner->lease != 0)
        check_lease(run, order, absence);
      check_local_halts(run, order, absence);
    }
  }
}

} // namespace cafnode::chaos
