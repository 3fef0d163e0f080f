#pragma once

#include "runtime/consensus/core/tuning.hpp"
#include "runtime/consensus/log/entry.hpp"

#include <deque>
#include <utility>

namespace cafnode::consensus {

/// Remembers what was committed a while ago. A member whose disk does not have that yet lags: measured in time, so a
/// busy log and an idle one are judged alike. Pure.
class lag_watch {
public:
  static constexpr std::chrono::seconds allowed{5};
  static constexpr std::chrono::milliseconds sample_every{250};

  /// To be called a few times a second. After a pause of `allowed` / 2 it starts over: the caller itself stood still.
  void sample(log_index commit, time_point now) {
    if (!samples_.empty() && now - samples_.back().first >= allowed / 2)
      reset();
    if (samples_.empty() || now - samples_.back().first >= sample_every)
      samples_.emplace_back(now, commit);
    for (; now - samples_.front().first >= allowed; samples_.pop_front())
      overdue_ = samples_.front().second;
  }

  void reset() {
    samples_.clear();
    overdue_ = 0;
  }

  [[nodiscard]] bool lags(log_index on_disk) const noexcept { return on_disk < overdue_; }

private:
  std::deque<std::pair<time_point, log_index>> samples_; // at most allowed / sample_every + 1
  log_index overdue_ = 0;                                // committed at least `allowed` ago
};

} // namespace cafnode::consensus
