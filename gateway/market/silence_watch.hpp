#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <utility>

namespace cafnode::gateway {

/// Decides when a quiet connection is probed, and when it counts as dead. Pure.
class silence_watch {
public:
  /// A probe's time runs once it has left, or after this long.
  static constexpr std::chrono::seconds held_max{10};

  enum class verdict : std::uint8_t { fine, probe, silent };

  silence_watch(base::duration probe_after, base::duration answer_within)
      : probe_after_{probe_after}, answer_within_{answer_within} {}

  void start(base::time_point now) { since_ = now; }

  /// `is_held`: messages wait to be sent, as for the budget of a proxy's address.
  [[nodiscard]] verdict look(std::uint64_t bytes_received, bool is_held, base::time_point now) {
    if (std::exchange(bytes_, bytes_received) != bytes_received) {
      since_ = now;
      has_probed_ = false;
    } else if (!has_probed_ && now - since_ >= probe_after_) {
      has_probed_ = true;
      since_ = probed_at_ = now; // this thread may have been the one that stood still
      return verdict::probe;
    } else if (has_probed_ && is_held && now - probed_at_ < held_max) {
      since_ = now;
    }
    return has_probed_ && now - since_ >= answer_within_ ? verdict::silent : verdict::fine;
  }

private:
  base::duration probe_after_;
  base::duration answer_within_;
  std::uint64_t bytes_ = 0;
  bool has_probed_ = false;
  base::time_point since_{};
  base::time_point probed_at_{};
};

} // namespace cafnode::gateway
