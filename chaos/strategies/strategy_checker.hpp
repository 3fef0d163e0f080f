#pragma once

#include "chaos/judge/judge.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/strategies/strategy_history.hpp"

#include <array>
#include <set>

namespace cafnode::chaos {

/// What runs with strategies have to go through to prove anything. Words of refusals count those of strategies.
inline constexpr auto strategy_teeth =
    std::to_array<std::string_view>({"strategy_orders",     "strategy_restored",
                                     "strategy_fills",      "limit_amount",
                                     "limit_value",         "limit_collar",
                                     "limit_position",      "limit_rate",
                                     "stale_mark",          "halted",
                                     "lease_ended",         "not_permitted",
                                     "edit_refused",        "position_refused_by_log",
                                     "restore_refused",     "position_at_limit",
                                     "reduced_under_halt",  "cancelled_by_halt",
                                     "cancelled_by_revoke", "cancelled_by_lease",
                                     "lease_held_to_bound", "lease_lost_with_node",
                                     "lease_moved",         "stream_resumed",
                                     "stream_awaited",      "stream_reread",
                                     "socket_cut",          "socket_stalled",
                                     "order_repeated",      "change_crossed",
                                     "halted_alone",        "lease_ended_alone",
                                     "halt_told",           "outage_told",
                                     "copy_resumed",        "copy_of_keyless_fill",
                                     "reduced_past_limit",  "no_instrument_data"});

/// Likewise for runs of a direct pool.
inline constexpr auto direct_teeth = std::to_array<std::string_view>(
    {"sent_ahead", "early_fill", "fill_forwarded", "timed_at_home", "found_open", "found_ended", "found_filled",
     "edit_in_doubt", "refused_for_reserve", "told_beside_successor", "lost_in_sweep", "halt_in_sweep",
     "lease_ended_in_sweep"});

/// A time in which some nodes had a logged-in session that the exchange answered.
struct cancel_window {
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
  std::uint32_t nodes = 0;   // a bit for each, by its place
  bool has_log = false;      // a master had confirmed one of them lately
  std::int64_t bound_us = 0; // from "unwanted" to "gone", as they stated it
};

/// How long things may take in a run.
struct strategy_bounds {
  bool is_calm = false;         // no fault but planned moves or one loss: a cancel takes `cancel_us`
  bool has_only_cuts = false;   // no fault of nodes or the exchange but cuts between nodes, and credits are ample
  std::int64_t commit_us = 0;   // with the trip to the farthest node
  std::int64_t cancel_us = 0;   // from a commit to the exchange
  std::int64_t election_us = 0; // after the loss of a master

  /// From and to: a connection may not be live.
  std::vector<std::pair<std::int64_t, std::int64_t>> outages{};
  simulated_market market{}; // that strategies and users trade
  std::vector<cancel_window> windows{};
  std::int64_t proxy_delay_us = 0;       // for which proxies may hold up a request; 0: they have no fault
  std::set<std::string> unlisted{};      // labels of orders that went ahead of the log, and that no list may have shown
  std::vector<logged_order> of_others{}; // the orders of other people on the same accounts
};

struct strategy_findings {
  std::vector<violation> violations;
  std::set<std::string> labels; // of strategies' orders at the exchange
  counters teeth;
};

/// Holds limits, halts, leases and the order stream against the exchange's audit log. Pure.
[[nodiscard]] strategy_findings check_strategies(const exchange_story& exchange, const strategy_history& history,
                                                 const strategy_bounds& bounds);

} // namespace cafnode::chaos
