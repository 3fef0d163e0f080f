#pragma once

#include "actors/risk/valuation.hpp"
#include "runtime/base/time.hpp"

namespace cafnode::risk {

/// Decides what the losses of one key or pool mean for its limit, from one check to the next. Pure.
class loss_watch {
public:
  /// A value that is missing for longer raises an alert, and makes what depends on it reduce-only.
  static constexpr std::chrono::seconds missing_max{15};
  /// The same under a limit that was just set, whose prices nobody has asked for.
  static constexpr std::chrono::seconds first_within{3};

  struct verdict {
    /// Whatever the missing prices have done. Otherwise a loss beyond the limit only makes the scope reduce-only at
    /// this node: the other leg of a hedge may have gained as much, and a flatten would leave that leg alone.
    bool is_reached = false;
    std::optional<loss_gap> gap{};
    bool raises_alert = false; // once for each gap that has lasted
  };

  /// `is_older`: the limit was there before this watch, so a value may have been missing for any time.
  loss_watch(base::time_point now, bool is_older)
      : restricts_at_{is_older ? now : now + first_within}, alerts_at_{now + missing_max} {}

  [[nodiscard]] verdict check(const day_loss& lost, base::numeric limit, base::time_point now);

private:
  base::time_point restricts_at_;
  base::time_point alerts_at_;
};

} // namespace cafnode::risk
