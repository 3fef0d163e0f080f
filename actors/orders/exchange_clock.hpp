#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <optional>

namespace cafnode::orders {

/// What the exchange's clock shows, by its own answers: whatever the wall clock of this machine says. An answer tells a
/// moment that is past when it is read, so the shown time is late by the way here, and never early. Pure.
class exchange_clock {
public:
  /// An answer that was read `at` carried this time, in Unix ms. With the time at which it was `asked` for, a clock
  /// that was set back is told from an answer that was slow.
  void heard(std::int64_t exchange_ms, base::time_point at, std::optional<base::time_point> asked = {});

  /// In Unix ms. Before the first answer it is this machine's.
  [[nodiscard]] std::int64_t ms(base::moment at) const;

private:
  std::optional<std::int64_t> lead_ms_; // before our steady clock
  base::time_point learned_{};
};

} // namespace cafnode::orders
