#pragma once

#include "actors/orders/order_view.hpp"
#include "chaos/strategies/strategy_checker.hpp"

#include <array>
#include <map>
#include <optional>

namespace cafnode::chaos {

/// What a strategy has asked for one stop, and has been told.
struct asked_stop {
  std::string id;
  bool is_protective = false;
  bool is_take_profit = false;
  base::numeric amount{};
  bool was_refused = false;
  std::optional<std::int64_t> cancel_asked_us{};
  bool is_cancel_done = false;
  bool is_being_edited = false;
  std::vector<base::numeric> triggers{};        // the last one that was confirmed, and those without an outcome
  std::map<std::string, base::numeric> fills{}; // that the stream told, by trade
  std::vector<orders::order_view> views{};      // at rest, of each node that has it
};

struct stop_history {
  std::vector<asked_stop> stops;
  std::int64_t faults_from_us = 0;
  std::int64_t healed_us = 0;
  std::int64_t rest_us = 0;
  std::int64_t proof_us = 0;        // that the exchange's lag, and its lack of deadlines, add to a recovery
  bool outlives_disconnect = false; // the exchange is to keep a stop when its connection ends
  bool has_whole_stream = true;     // the strategy has never died
  base::numeric flattened_lowest{}; // the position of the key that is flattened, which began long
  base::numeric flattened_at_rest{};
  bool may_reach_loss = false;   // the price was once so low that this key can have passed its loss limit
  bool is_beyond_loss = false;   // at rest, by the price alone
  bool was_loss_reached = false; // the log has halted the key for that
};

/// As docs/guides/stops.md states them: the longest that a protective stop is away from the exchange.
inline constexpr std::int64_t stop_gap_calm_us = 3'000'000;
inline constexpr std::int64_t stop_gap_after_fault_us = 45'000'000;

inline constexpr auto stop_hazards =
    std::to_array<std::string_view>({"stop_fired", "stop_fired_in_fault", "stop_moved", "stop_cancelled", "stop_kept",
                                     "partner_ended", "loss_reached"});

/// Holds the history to the exchange's audit log. Pure.
[[nodiscard]] strategy_findings check_stops(std::string_view audit, const stop_history& history);

} // namespace cafnode::chaos
