#pragma once

#include "actors/risk/valuation.hpp"
#include "runtime/base/time.hpp"

namespace cafnode::risk {

/// Decides what the losses of one key or pool mean for its limit, from one check to the next. Pure.
class loss_watch {
public:
  /// A value that is missing for longer raises an alert, and makes what depends on it reduce-only.
  static constexpr std::chrono::seconds missing_max{15};
  /// After an outage, the prices of a hedged pair return one after the other. So a loss that rests on an old value has
  /// to last this long before the limit acts. The scope is reduce-only meanwhile.
  static constexpr std::chrono::seconds confirmed_after{10};

  struct verdict {
    bool is_reached = false;
    std::optional<loss_gap> gap{};
    bool raises_alert = false; // once for each gap that has lasted
  };

  /// `had_gap`: an earlier watch has found one, which goes on.
  loss_watch(base::time_point now, bool had_gap) : complete_at_{had_gap ? now - missing_max : now} {}

  [[nodiscard]] verdict check(const day_loss& lost, base::numeric limit, base::time_point now);

private:
  base::time_point complete_at_;
  std::optional<base::time_point> beyond_since_;
  bool has_alerted_ = false;
};

} // namespace cafnode::risk
