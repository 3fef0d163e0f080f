#pragma once

#include "chaos/judge/testimony.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace cafnode::chaos {

/// Samples of a node's order lists for the checker, a second apart. Beyond `rows_max` every other one is dropped, and
/// the next ones are twice as far apart.
class list_history {
public:
  static constexpr std::size_t rows_max = 2'000'000; // of orders in all samples together

  [[nodiscard]] bool is_due(std::int64_t now_us) const noexcept { return now_us - listed_us_ >= between_us_; }

  void add(shown_lists sample);

  [[nodiscard]] const std::vector<shown_lists>& samples() const noexcept { return samples_; }

private:
  std::vector<shown_lists> samples_;
  std::size_t rows_ = 0;
  std::int64_t listed_us_ = 0;
  std::int64_t between_us_ = log_second;
};

} // namespace cafnode::chaos
