#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <vector>

namespace cafnode::sim {

inline constexpr std::chrono::seconds query_lag_max{120};

/// A row with its recent past, for queries that lag.
template<class Row>
class versions {
public:
  static constexpr std::size_t kept_max = 256;

  void set(Row row, base::time_point now) {
    if (!kept_.empty() && kept_.back().first == now)
      kept_.pop_back();
    while (kept_.size() >= kept_max || (kept_.size() > 1 && kept_[1].first + query_lag_max < now)) {
      kept_[1].first = kept_[0].first; // so a query may lag less than it was to, but never misses the row
      kept_.erase(kept_.begin());
    }
    kept_.emplace_back(now, std::move(row));
  }

  [[nodiscard]] const Row& latest() const { return kept_.back().second; }

  [[nodiscard]] base::time_point changed_at() const { return kept_.back().first; }

  /// Null when there was none yet.
  [[nodiscard]] const Row* at(base::time_point then) const {
    const auto found =
        std::find_if(kept_.rbegin(), kept_.rend(), [then](const auto& each) { return each.first <= then; });
    return found == kept_.rend() ? nullptr : &found->second;
  }

private:
  std::vector<std::pair<base::time_point, Row>> kept_;
};

} // namespace cafnode::sim
