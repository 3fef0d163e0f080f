#pragma once

#include "actors/orders/command.hpp"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

/// The times at which a cancel is a loss, although the exchange reports it as a user's: a cancel timer may have run
/// out, or the order's label was cancelled to prove its absence. Times are the exchange's. What is dropped for lack of
/// room makes a cancel look like a person's, so that its order is not placed again. Pure.
class loss_windows {
public:
  static constexpr std::size_t per_timer_max = 16;
  static constexpr std::size_t timers_max = 1024;
  static constexpr std::size_t labels_max = 256;

  struct window {
    std::int64_t earliest_ms = 0;
    std::int64_t latest_ms = 0;
    std::int64_t held_since_ms = 0; // from then until `earliest_ms` the timer did not run out; 0: it is unconfirmed
  };

  void add(const command::timer_set& set);
  void add(const command::label_cancelled& cancelled);

  /// When a timer that explains a cancel at `at_ms` can have run out at the earliest. None: no timer explains it.
  [[nodiscard]] std::optional<std::int64_t> fired_from(std::string_view instrument, std::int64_t at_ms) const;

  /// The latest confirmed deadline that had passed by then without a confirmed renewal.
  [[nodiscard]] std::optional<window> last_run_out(std::string_view instrument, std::int64_t by_ms) const;

  /// Whether renewals are known to have kept the timer from running out throughout this span.
  [[nodiscard]] bool was_held(std::string_view instrument, std::int64_t from_ms, std::int64_t until_ms) const;

  /// Whether we were cancelling this label at that time.
  [[nodiscard]] bool was_cancelling(std::string_view label, std::int64_t at_ms) const;

  [[nodiscard]] bool is_empty() const noexcept { return timers_.empty() && labels_.empty(); }

  template<class Archive>
  friend void fields(Archive& all, loss_windows& of);
  template<class Archive>
  friend void old_fields(Archive& all, loss_windows& of);

private:
  /// Those of the instrument, and of a timer for all.
  [[nodiscard]] std::vector<window> windows_of(std::string_view instrument) const;

  std::map<std::string, std::vector<window>, std::less<>> timers_; // by instrument; oldest first, never empty
  std::deque<command::label_cancelled> labels_;                    // oldest first
};

} // namespace cafnode::orders
