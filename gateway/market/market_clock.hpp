#pragma once

#include "runtime/base/time.hpp"

#include <atomic>
#include <functional>
#include <optional>

namespace cafnode::gateway {

/// The clock by which market data is judged. It is the host's, with the confirmed time as its wall time while the
/// host's is wrong. Otherwise such a host would take all prices for stale, and no loss limit could act. Any thread.
class market_clock final : public base::clock_source {
public:
  using confirmer = std::function<std::optional<std::int64_t>(base::moment)>;

  /// After a suspend the host's clock is right, and the confirmed time follows only with the exchange's next answer.
  static constexpr std::chrono::seconds jump_trusted_for{15};

  /// `host` outlives it. `confirmed_ms` is asked once a second.
  market_clock(const base::clock_source& host, confirmer confirmed_ms)
      : host_{host}, confirmed_ms_{std::move(confirmed_ms)} {}

  [[nodiscard]] base::moment now() const override;

private:
  void compare(base::moment now) const;

  const base::clock_source& host_;
  confirmer confirmed_ms_;
  mutable std::atomic<base::time_point> due_{};
  mutable std::atomic<base::time_point> trusted_until_{};
  mutable std::atomic<std::int64_t> lead_ms_{0}; // of the confirmed time before the steady clock; 0: the host's counts
};

} // namespace cafnode::gateway
