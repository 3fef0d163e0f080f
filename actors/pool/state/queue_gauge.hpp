#pragma once

#include "actors/pool/state/pool_command.hpp"

#include <vector>

namespace cafnode::pool {

/// What the queue of the pools holds that can go: all before the last whole checkpoint, and the pieces of those that
/// were given up, as with each change of the master. Without the latter a log whose masters do not last would fill up
/// until no checkpoint fits any more. Pure; bounded by the log.
class queue_gauge {
public:
  /// Each entry in turn, from wherever the queue begins.
  void take(std::uint64_t number, const batch& entry);

  /// The entry after which the last whole checkpoint was made; 0: none was seen.
  [[nodiscard]] std::uint64_t base() const noexcept { return base_; }

  /// Commands since that one was whole.
  [[nodiscard]] std::uint64_t weight() const noexcept { return weight_; }

  /// Of the last decree.
  [[nodiscard]] std::uint64_t epoch() const noexcept { return epoch_; }

  /// Bytes that the queue has, without a gap, of the checkpoint of that epoch with this base.
  [[nodiscard]] std::uint64_t written_of(std::uint64_t base) const noexcept { return base == begun_ ? written_ : 0; }

  /// Entries with pieces that nobody will complete, in their order. A master empties them before it begins anew.
  [[nodiscard]] const std::vector<std::uint64_t>& abandoned() const noexcept { return abandoned_; }

private:
  void abandon();

  std::uint64_t base_ = 0;
  std::uint64_t weight_ = 0;
  std::uint64_t epoch_ = 0;
  std::uint64_t begun_ = 0; // the base of the checkpoint that is being written
  std::uint64_t written_ = 0;
  std::vector<std::uint64_t> pieces_; // of that
  std::vector<std::uint64_t> abandoned_;
};

} // namespace cafnode::pool
