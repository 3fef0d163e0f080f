#pragma once

#include "actors/risk/holdings.hpp"

#include <chrono>
#include <set>

namespace cafnode::risk {

/// A share's split changes its price before the nodes hear of the new position, and that looks like a loss. So after
/// such a jump, a loss limit closes only what the exchange has confirmed since. Pure; it lasts as long as one breach.
class split_watch {
public:
  static constexpr std::int64_t jump_percent = 15;           // a split of five for four takes 20
  static constexpr std::chrono::seconds reading_max{2};      // for the exchange's list
  static constexpr std::chrono::seconds explanation_max{20}; // if that list has another size

  using reading_source = std::function<std::optional<account_reading>(const std::string& account)>;

  explicit split_watch(base::time_point breached) : breached_{breached} {}

  /// The accounts whose positions have to be read or explained first; none: the limit may close.
  [[nodiscard]] std::set<std::string> awaited(const holdings& held, const std::string& scope, const mark_source& marks,
                                              const reading_source& readings, base::time_point now) const;

private:
  base::time_point breached_;
};

} // namespace cafnode::risk
