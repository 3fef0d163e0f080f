#pragma once

#include "supervisors/child_spec.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace cafnode::supervision {

/// An operator's settings for one supervisor. Each value that is given overrides the plan's.
struct tuning {
  std::optional<supervision::strategy> strategy{};
  std::optional<std::size_t> intensity{};
  std::optional<std::chrono::milliseconds> period{};
  std::optional<std::chrono::milliseconds> backoff_first{};
  std::optional<std::chrono::milliseconds> backoff_cap{};
  std::optional<std::int64_t> jitter_percent{};

  friend bool operator==(const tuning&, const tuning&) = default;
};

/// `planned` with these settings. If the back-off's first wait would exceed its cap, the one that was not given yields.
[[nodiscard]] supervisor_flags with_tuning(supervisor_flags planned, const tuning& settings);

} // namespace cafnode::supervision
