#pragma once

#include "runtime/process/process_base.hpp"

#include <atomic>
#include <cstdint>
#include <memory>

namespace cafnode::supervision {

/// Finds out whether one process still handles messages, without its help. It counts looks and reads no clock, so a
/// pause of the whole program is at most one look. Of one thread.
class progress_probe {
public:
  /// Looks are a bound divided by this apart. A stall is then found after one to two bounds.
  static constexpr int looks_per_bound = 2;

  enum class finding : std::uint8_t { moved, quiet, stalled };

  explicit progress_probe(process::process_base& watched);

  /// A process that has handled nothing since the last look is sent a probe. It has stalled if it leaves that probe for
  /// a whole bound, although its thread runs other work. A thread that runs nothing would not run a successor either.
  [[nodiscard]] finding look();

  [[nodiscard]] const caf::actor& handle() const noexcept { return handle_; }

private:
  caf::actor handle_;
  process::process_base* watched_;
  std::uint32_t handled_;
  int quiet_looks_ = 0;
  std::shared_ptr<std::atomic<bool>> has_thread_run_; // null until the last look before a stall
};

} // namespace cafnode::supervision
