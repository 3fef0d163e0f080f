#pragma once

#include "runtime/cluster/beats/beat.hpp"

#include <cstdint>

namespace cafnode::cluster {

/// Whether datagrams between this node and a partner are being lost. Each end counts those that it sends, and reports
/// gaps in the other end's count. A late datagram leaves no gap. Pure.
class loss_watch {
public:
  /// Fills in the count and the report of a datagram that is about to be sent.
  void stamp(beat& what) noexcept {
    what.datagrams = ++sent_;
    what.reports_loss = what.sent_us < reports_until_us_;
  }

  void hear(const beat& what, std::uint64_t now_us) noexcept {
    if (heard_ != 0 && what.datagrams != heard_ + 1)
      reports_until_us_ = now_us + memory_us;
    heard_ = what.datagrams;
    may_lose_ = what.reports_loss;
  }

  /// The partner reports a loss.
  [[nodiscard]] bool may_lose() const noexcept { return may_lose_; }

private:
  static constexpr std::uint64_t memory_us = 1'000'000;

  std::uint32_t sent_ = 0;
  std::uint32_t heard_ = 0;
  std::uint64_t reports_until_us_ = 0;
  bool may_lose_ = false;
};

} // namespace cafnode::cluster
