#pragma once

#include "runtime/observe/event_log.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace cafnode::control {

namespace api {
struct alarm_tally;
} // namespace api

/// A person has seen this node's alarms and warnings up to the event with the number `through`.
inline constexpr std::string_view alarm_acknowledged = "alarm_acknowledged";

/// An alert did not reach a hook.
inline constexpr std::string_view alert_failed = "alert_failed";

/// Counts the recent events that need a person, and that no state shows afterwards, until one acknowledges them.
class alarm_tally {
public:
  static constexpr std::chrono::minutes shown_for{15};
  static constexpr std::chrono::minutes rollback_shown_for{60};

  /// A warning is an `alert_failed` or an `upkeep_failed`: a cancel timer that was not set or ran out, a liquidation.
  /// `rollback` counts only the alarms about a state that was put back, so that no later alarm hides them.
  enum class level { alarm, warning, rollback };

  explicit alarm_tally(level counted = level::alarm) : level_{counted} {}

  /// Reads the events that are new since the last call.
  void collect(const observe::event_log& events, base::time_point now);

  [[nodiscard]] std::uint64_t count() const noexcept { return count_; }

  /// Null: there was none lately.
  [[nodiscard]] const observe::event_ptr& last() const noexcept { return last_; }

  /// None: there was none lately.
  [[nodiscard]] std::optional<api::alarm_tally> describe() const;

private:
  void expire(base::time_point now);

  level level_;
  std::uint64_t last_seq_ = 0;
  std::uint64_t count_ = 0; // since the last time without any
  observe::event_ptr last_; // null: none lately
};

} // namespace cafnode::control
