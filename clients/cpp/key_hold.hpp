#pragma once

#include "clients/cpp/error.hpp"

namespace cafnode::strategy {

/// Whether this process holds its exclusive key. Pure.
class key_hold {
public:
  void set_exclusive(bool is_exclusive) noexcept { is_exclusive_ = is_exclusive; }

  [[nodiscard]] bool is_exclusive() const noexcept { return is_exclusive_; }

  /// Which this copy holds, or has lost; 0 while it waits.
  [[nodiscard]] std::uint64_t lease() const noexcept { return lease_; }

  [[nodiscard]] bool is_held() const noexcept { return !is_exclusive_ || lease_ > ended_; }

  [[nodiscard]] bool is_lost() const noexcept { return lease_ != 0 && lease_ == ended_; }

  void note_granted(std::uint64_t lease) noexcept { lease_ = lease_ == 0 && lease > ended_ ? lease : lease_; }

  void note_ended(std::uint64_t lease) noexcept { ended_ = lease != 0 && lease == lease_ ? lease : ended_; }

  void wait_again() noexcept { lease_ = is_lost() ? 0 : lease_; }

  [[nodiscard]] static error lost_error() {
    return {error_kind::refused, "lease_ended",
            "this copy does not hold the key any more; wait_for_key waits for it again"};
  }

private:
  bool is_exclusive_ = false;
  std::uint64_t lease_ = 0;
  std::uint64_t ended_ = 0; // the last lease that was lost; a late word of it must not pass for a new one
};

} // namespace cafnode::strategy
