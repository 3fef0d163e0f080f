#include "runtime/cluster/beats/punctuality.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::chrono::microseconds least_real_time{8'000};
constexpr std::chrono::microseconds least_ordinary{150'000}; // other programs keep an ordinary thread waiting so long
constexpr std::chrono::microseconds least_max{1'000'000};
constexpr std::chrono::microseconds worth_haste{80'000}; // beyond it, slow heartbeats tell as much as fast ones

} // namespace

bool punctuality::woke(microseconds span, microseconds late) noexcept {
  for (auto& each : latest_)
    if (late > each)
      std::swap(late, each);
  tested_for_ += span;
  if (tested_for_ < (is_tested_ ? later_tests : first_test))
    return false;
  const bool was_stopped = is_real_time_ && 2 * latest_.back() > least_ordinary; // that is what others have to notice
  timing_.least = std::clamp(was_stopped ? microseconds{} : 2 * latest_.back(),
                             is_real_time_ ? least_real_time : least_ordinary, least_max);
  timing_.is_punctual = timing_.least < worth_haste;
  worst_before_ = std::exchange(latest_, {}).front();
  tested_for_ = {};
  is_tested_ = true;
  return true;
}

punctuality::microseconds punctuality::worst() const noexcept {
  return std::max(latest_.front(), worst_before_);
}

} // namespace cafnode::cluster
