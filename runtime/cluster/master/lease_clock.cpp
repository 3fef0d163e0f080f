#include "runtime/cluster/master/lease_clock.hpp"

#include <ctime>

namespace cafnode::cluster {

namespace {

base::duration reading_of(clockid_t which) {
  timespec read{};
  ::clock_gettime(which, &read);
  return std::chrono::seconds{read.tv_sec} + std::chrono::nanoseconds{read.tv_nsec};
}

} // namespace

/// A pause between two readings makes their difference too small, never too great: the greatest one is right.
base::moment lease_clock::now() const {
  const auto since_boot = reading_of(CLOCK_BOOTTIME);
  const auto asleep = since_boot - reading_of(CLOCK_MONOTONIC);
  auto known = suspended_.load();
  while (known < asleep && !suspended_.compare_exchange_weak(known, asleep)) {
  }
  return {base::time_point{reading_of(CLOCK_MONOTONIC_RAW) + std::max(known, asleep)}};
}

} // namespace cafnode::cluster
