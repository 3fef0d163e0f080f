#pragma once

#include "actors/egress/views.hpp"
#include "runtime/base/time.hpp"

#include <array>
#include <cstdint>
#include <string>

namespace cafnode::egress {

/// What checks and connections have found of one proxy on its way to one exchange. Pure.
///
///     unchecked ─ pass ─► well ─ failure ─► suspect ─ failure ─► ejected ─ cool-down and two passes ─► well
class route_health {
public:
  static constexpr std::chrono::minutes cool_down_max{5};
  static constexpr std::uint32_t failures_to_eject = 2;

  /// `has_others`: another proxy can serve. If none can, the exchange may be what fails, and no cool-down applies.
  void passed(base::duration round_trip, bool has_others, base::time_point now);

  /// `is_own`: the proxy itself failed, whatever the exchange does. The cool-down doubles with each ejection.
  void failed(std::string why, bool is_own, base::duration cool_down, bool has_others, base::time_point now);

  /// A connection broke. That counts in the success rate alone, since either end may have done it.
  void broke() noexcept;

  /// Compares it with the fastest of its group. Slow is three times that and 50 ms more, twice in a row.
  void compare(std::uint32_t best_us) noexcept;

  [[nodiscard]] bool has_passed() const noexcept { return latency_us_ != 0; }

  [[nodiscard]] bool is_ejected() const noexcept { return is_ejected_; }

  [[nodiscard]] bool is_slow() const noexcept { return is_slow_; }

  [[nodiscard]] bool is_own_fault() const noexcept { return is_own_fault_; }

  [[nodiscard]] std::uint32_t failures_in_row() const noexcept { return failures_in_row_; }

  [[nodiscard]] std::uint64_t failures() const noexcept { return failures_; }

  [[nodiscard]] std::uint32_t latency_us() const noexcept { return latency_us_; }

  [[nodiscard]] std::uint32_t success_permille() const noexcept { return success_permille_; }

  [[nodiscard]] base::time_point ejected_until() const noexcept { return ejected_until_; }

  /// Of the latest failure.
  [[nodiscard]] const std::string& cause() const noexcept { return cause_; }

private:
  std::uint32_t latency_us_ = 0;
  std::array<std::uint32_t, 2> latest_us_{};
  std::uint32_t success_permille_ = 1000;
  std::uint32_t failures_in_row_ = 0;
  std::uint32_t passes_in_row_ = 0;
  std::uint64_t failures_ = 0;
  std::uint32_t ejections_ = 0;
  base::time_point ejected_until_{};
  bool is_ejected_ = false;
  bool is_slow_ = false;
  bool is_own_fault_ = false;
  std::string cause_;
};

/// A weighted product, so that no factor buys another back. docs/concepts/proxies.md has the table.
[[nodiscard]] score_view score_of(const route_health& health, std::uint32_t budget_used_permille) noexcept;

} // namespace cafnode::egress
