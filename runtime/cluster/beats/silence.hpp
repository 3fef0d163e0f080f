#pragma once

#include "runtime/base/time.hpp"
#include "runtime/cluster/beats/beat.hpp"

#include <cstdint>

namespace cafnode::cluster {

/// Whether the heartbeats of one node come. Silence is counted in this node's own ticks, each as long as it should be:
/// while this node stands still, nobody else grows silent. The limit follows what the way between the two does: half as
/// much again as the longest gap of late that ended well; a gap counts as three limits at most, since an outage is no
/// jitter. Pure.
class silence {
public:
  using microseconds = std::chrono::microseconds;

  static constexpr std::uint64_t beats_missed = 8; // that many in a row are silence
  static constexpr microseconds limit_max{1'000'000};

  /// `least` is the shortest silence that this host can tell from its own stumbling.
  explicit silence(microseconds least) noexcept : least_{least} {}

  /// An opened heartbeat of that node; false: an old one, which counts for nothing.
  bool hear(const beat& what, std::uint64_t now_us) noexcept;

  /// One more tick of this node, `span` after the one before as it should be. With `now_us`, the part of it
  /// before the last heartbeat came is no silence.
  void tick(microseconds span, std::uint64_t now_us = UINT64_MAX) noexcept;

  /// Never after one tick alone, however long it is: the last heartbeat may have come at its end.
  [[nodiscard]] bool is_silent() const noexcept { return time_left().count() < 0 && quiet_ > span_; }

  /// Until the limit is reached.
  [[nodiscard]] microseconds time_left() const noexcept { return limit() - (quiet_ - before_heard_); }

  /// False until the first heartbeat: the way may be closed to datagrams.
  [[nodiscard]] bool has_heard() const noexcept { return last_ != 0; }

  [[nodiscard]] microseconds limit() const noexcept;

  /// This host has turned out to stumble more, or less.
  void allow(microseconds least) noexcept { least_ = least; }

  /// There and back, smoothed; 0: not measured.
  [[nodiscard]] std::uint32_t round_trip_us() const noexcept { return round_trip_us_; }

  /// What the next heartbeat to that node echoes.
  [[nodiscard]] std::uint64_t echo_us() const noexcept { return echo_us_; }

  [[nodiscard]] std::uint64_t heard_us() const noexcept { return heard_us_; }

private:
  microseconds least_;
  microseconds its_least_{};   // the same of the sender's host
  microseconds every_{10'000}; // as the sender says
  microseconds quiet_{};
  microseconds before_heard_{}; // of the first tick in quiet_
  microseconds span_{};         // of the last tick: a gap is known no better
  microseconds longest_{};      // that a heartbeat was late and came all the same; it fades
  std::uint64_t last_ = 0;
  std::uint64_t echo_us_ = 0;
  std::uint64_t heard_us_ = 0;
  std::uint32_t round_trip_us_ = 0;
};

} // namespace cafnode::cluster
