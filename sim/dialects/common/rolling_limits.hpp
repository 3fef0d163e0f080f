#pragma once

#include "runtime/base/time.hpp"

#include <deque>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// What is left of a limit after a request.
struct allowance {
  bool granted = true;
  std::int64_t limit = 0; // 0: there is none
  std::int64_t left = 0;
  base::duration wait{}; // until the next request passes, if this one did not
};

/// Counts requests by key in a rolling window. Refused requests do not count. Pure: time is an argument.
class rolling_limits {
public:
  explicit rolling_limits(base::duration window) : window_{window} {}

  /// A `limit` of 0 grants everything.
  [[nodiscard]] allowance take(const std::string& key, std::int64_t limit, base::time_point now);

  /// Drops the keys that have nothing in their window.
  void prune(base::time_point now);

  [[nodiscard]] std::size_t keys() const { return used_.size(); }

private:
  base::duration window_;
  std::map<std::string, std::deque<base::time_point>> used_;
};

} // namespace cafnode::sim
