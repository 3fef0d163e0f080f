#pragma once

#include "runtime/observe/event_log.hpp"
#include "runtime/observe/stored_events.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>

namespace cafnode::control {

namespace api {
struct alarm_tally;
} // namespace api

/// A person has seen this node's alarms and warnings up to the event with the number `through`.
inline constexpr std::string_view alarm_acknowledged = "alarm_acknowledged";

/// An alert did not reach a hook.
inline constexpr std::string_view alert_failed = "alert_failed";

/// Counts the events that need a person, and that no state shows afterwards, until a person acknowledges them.
class alarm_tally {
public:
  /// A warning is an `alert_failed` or an `upkeep_failed`: a cancel timer that was not set or ran out, a liquidation.
  /// `rollback` counts only the alarms about a state that was put back, so that no later alarm hides them.
  enum class level : std::uint8_t { alarm, warning, rollback };
  static constexpr std::array levels{level::alarm, level::warning, level::rollback};

  explicit alarm_tally(level counted) : level_{counted} {}

  /// Whether a tally of any level counts this event.
  [[nodiscard]] static bool counts(const observe::event& event);

  /// The next event of the node. True: the tally has changed.
  bool take(const observe::event_ptr& event);

  /// Adds what an earlier process has counted.
  void recall(const observe::counted_event& earlier);

  [[nodiscard]] std::uint64_t count() const noexcept { return count_; }

  /// Null: all are acknowledged.
  [[nodiscard]] observe::event_ptr last() const noexcept { return last_; }

  /// None: all are acknowledged.
  [[nodiscard]] std::optional<api::alarm_tally> describe() const;

private:
  level level_;
  std::uint64_t count_ = 0;
  observe::event_ptr last_;
};

/// A node's tallies. Any thread.
class standing_alarms {
public:
  /// Reads the events that are new since the last call. Whoever publishes an alarm or an acknowledgement calls this,
  /// so that the event is stored at once, and no later event displaces it unread.
  void collect(const observe::event_log& events);

  /// As it is after `collect`.
  [[nodiscard]] alarm_tally tally(alarm_tally::level level, const observe::event_log& events);

  [[nodiscard]] observe::named_events saved() const;
  void recall(const observe::named_events& saved);

  /// `listener` is called on the thread that collects, outside the lock.
  void on_change(std::function<void()> listener);

private:
  mutable std::mutex mutex_;
  std::uint64_t last_seq_ = 0;
  std::array<alarm_tally, alarm_tally::levels.size()> tallies_{alarm_tally{alarm_tally::level::alarm},
                                                               alarm_tally{alarm_tally::level::warning},
                                                               alarm_tally{alarm_tally::level::rollback}};
  std::function<void()> on_change_;
};

} // namespace cafnode::control
