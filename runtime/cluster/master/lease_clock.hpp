#pragma once

#include "runtime/base/time.hpp"

#include <atomic>

namespace cafnode::cluster {

/// What leases are measured by: CLOCK_MONOTONIC_RAW, and the time for which the machine was suspended. A time daemon
/// may slew CLOCK_MONOTONIC and CLOCK_BOOTTIME by 10 % (clock_gettime(2); chrony's maxslewrate), and never this one.
/// It has no wall time. Any thread.
class lease_clock final : public base::clock_source {
public:
  [[nodiscard]] base::moment now() const override;

private:
  mutable std::atomic<base::duration> suspended_{};
};

} // namespace cafnode::cluster
