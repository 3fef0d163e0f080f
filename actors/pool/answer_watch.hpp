#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace cafnode::pool {

/// Judges whether a connection has fallen silent: a request has had no answer for a few round trips, and then a probe
/// has had none either. An exchange that is only slow with orders answers the probe. Pure.
class answer_watch {
public:
  static constexpr int round_trips = 4; // for the request, and again for the probe
  static constexpr std::chrono::milliseconds patience_min{50};
  static constexpr std::chrono::milliseconds patience_unmeasured{500};
  static constexpr std::chrono::milliseconds probe_gap{1'000};
  static constexpr std::chrono::milliseconds look_gap_max{200}; // after a longer one, answers may lie unread

  struct signs {
    std::optional<base::time_point> unanswered_since{}; // of the oldest request
    std::uint64_t answers = 0;                          // so far, to requests and probes
    base::duration round_trip{};                        // zero: not measured
  };

  /// True: a probe is to be sent now.
  [[nodiscard]] bool look(const signs& seen, base::time_point now) {
    const auto patience = seen.round_trip == base::duration{}
                              ? base::duration{patience_unmeasured}
                              : std::max<base::duration>(round_trips * seen.round_trip, patience_min);
    const bool was_away = now - std::exchange(looked_at_, now) > look_gap_max;
    if (std::exchange(answers_, seen.answers) != seen.answers) {
      probed_at_.reset();
      is_silent_ = false;
    } else if (probed_at_ && was_away) {
      probed_at_ = now;
    }
    is_silent_ = is_silent_ || (probed_at_ && now - *probed_at_ >= patience);
    const bool is_overdue = seen.unanswered_since && now - *seen.unanswered_since >= patience;
    if (now < next_probe_ || was_away || !(is_overdue || is_silent_))
      return false;
    next_probe_ = now + probe_gap;
    probed_at_ = probed_at_.value_or(now);
    return true;
  }

  [[nodiscard]] bool is_silent() const noexcept { return is_silent_; }

private:
  std::uint64_t answers_ = 0;
  base::time_point looked_at_{};
  base::time_point next_probe_{};
  std::optional<base::time_point> probed_at_; // first, since the last answer
  bool is_silent_ = false;
};

} // namespace cafnode::pool
