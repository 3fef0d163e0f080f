#pragma once

#include "runtime/base/lease.hpp"
#include "runtime/process/process_base.hpp"

namespace cafnode::session {

/// Whether a process may write to the exchange at this moment. Asked in the function that writes, right before it does:
/// what was true a call earlier may not be true any more. A pause between the two, and what the kernel has taken
/// already, is covered by an order's `valid_until` alone.
class write_permit {
public:
  /// `lease` outlives it; null: nothing is written under an epoch.
  explicit write_permit(const process::process_base& holder, const base::lease_cell* lease = nullptr) noexcept
      : holder_{&holder}, lease_{lease} {}

  /// The process is not fenced, and the lease of the `epoch` holds under which this was decided. What needs no master
  /// has epoch 0, and costs two loads. Any thread.
  [[nodiscard]] bool holds(std::uint64_t epoch = 0) const {
    return !holder_->is_fenced() && (epoch == 0 || lease_->left().epoch == epoch);
  }

private:
  const process::process_base* holder_;
  const base::lease_cell* lease_;
};

} // namespace cafnode::session
