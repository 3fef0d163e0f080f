#pragma once

#include "runtime/cluster/beats/beat_figures.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

namespace cafnode::cluster {

/// Counts false alarms, those of the last hour by the minute. Takes no memory. Pure.
class alarm_tally {
public:
  void add(std::uint64_t began_us, std::uint64_t now_us) noexcept {
    ++sum_.count;
    sum_.total_us += now_us - began_us;
    sum_.longest_us = std::max(sum_.longest_us, now_us - began_us);
    const auto number = now_us / minute_us;
    auto& slot = minutes_[number % minutes_.size()];
    slot = {number, slot.number == number ? slot.count + 1 : 1};
  }

  [[nodiscard]] false_alarms at(std::uint64_t now_us) const noexcept {
    auto all = sum_;
    for (const auto& each : minutes_)
      all.last_hour += each.number + minutes_.size() > now_us / minute_us ? each.count : 0;
    return all;
  }

private:
  static constexpr std::uint64_t minute_us = 60'000'000;

  struct minute {
    std::uint64_t number = 0;
    std::uint64_t count = 0;
  };

  false_alarms sum_;
  std::array<minute, 60> minutes_{};
};

} // namespace cafnode::cluster
