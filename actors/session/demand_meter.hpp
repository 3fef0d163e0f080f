#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <cstdint>

namespace cafnode::session {

/// How much of an account's rate for orders one node could use. Pure.
class demand_meter {
public:
  static constexpr std::chrono::seconds window{5};
  static constexpr std::int64_t unhindered_max = 950; // so that all of the rate stands for a wait

  void count(bool is_taken, base::time_point now) noexcept {
    roll(now);
    current_ += is_taken ? 1 : 0;
    if (!is_taken)
      short_until_ = now + 2 * window;
  }

  /// In thousandths of that rate: all of it if a request has had to wait lately, else twice what is used.
  [[nodiscard]] std::uint32_t permille(std::int64_t per_kilosecond, base::time_point now) noexcept {
    roll(now);
    const auto used =
        std::max(current_, before_) * 1'000'000 / (window.count() * std::max<std::int64_t>(per_kilosecond, 1));
    return now < short_until_ ? 1000 : static_cast<std::uint32_t>(std::min<std::int64_t>(2 * used, unhindered_max));
  }

private:
  void roll(base::time_point now) noexcept {
    if (now < ends_)
      return;
    before_ = now < ends_ + window ? current_ : 0;
    current_ = 0;
    ends_ = now + window;
  }

  std::int64_t current_ = 0; // requests in this window
  std::int64_t before_ = 0;
  base::time_point ends_{};
  base::time_point short_until_{};
};

} // namespace cafnode::session
