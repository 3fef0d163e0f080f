#pragma once

#include "runtime/consensus/core/tuning.hpp"
#include "runtime/consensus/log/entry.hpp"

#include <algorithm>
#include <deque>

namespace cafnode::consensus {

/// How much of a log is on its disk. A completion names its write, never an index: by then other entries may stand
/// there. Pure.
class pending_writes {
public:
  explicit pending_writes(log_index durable) : durable_{durable} {}

  /// With write `number` the disk will have the log up to `last`.
  void begun(std::uint64_t number, log_index last, time_point now) { writes_.push_back({number, last, now}); }

  /// What the disk has or will have after `last` is not the log any more.
  void outdate_after(log_index last) {
    durable_ = std::min(durable_, last);
    for (auto& each : writes_)
      each.last = std::min(each.last, last);
  }

  /// This write and all before it.
  void completed(std::uint64_t number, time_point now) {
    for (; awaits(number); writes_.pop_front()) {
      durable_ = writes_.front().last;
      took_ = now - writes_.front().begun;
    }
  }

  [[nodiscard]] bool awaits(std::uint64_t number) const noexcept {
    return !empty() && writes_.front().number <= number;
  }

  [[nodiscard]] bool empty() const noexcept { return writes_.empty(); }

  [[nodiscard]] log_index durable() const noexcept { return durable_; }

  /// How long the oldest has waited.
  [[nodiscard]] duration age(time_point now) const noexcept {
    return empty() ? duration{} : now - writes_.front().begun;
  }

  /// How long the last one took that was completed.
  [[nodiscard]] duration took() const noexcept { return took_; }

private:
  struct write {
    std::uint64_t number;
    log_index last;
    time_point begun;
  };

  std::deque<write> writes_;
  log_index durable_;
  duration took_{};
};

} // namespace cafnode::consensus
