#pragma once

#include "actors/pool/forecast/trend.hpp"
#include "actors/pool/state/forecast.hpp"
#include "runtime/base/time.hpp"

#include <span>

namespace cafnode::pool {

struct measurement {
  trend_kind kind = trend_kind::memory;
  std::string exchange{};  // of latency and errors
  std::uint32_t value = 0; // in `unit_of(kind)`
};

/// The trends of one node. Pure.
class forecaster {
public:
  /// Once a second, with all that could be measured. After a longer pause it begins anew.
  void add(std::span<const measurement> measured, base::time_point now);

  /// The soonest first.
  [[nodiscard]] std::vector<forecast> forecasts() const;

private:
  struct series {
    trend_kind kind;
    std::string exchange;
    trend history;
    int missing = 0;
  };

  std::vector<series> all_;
  base::time_point added_{};
};

} // namespace cafnode::pool
