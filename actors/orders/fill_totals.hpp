#pragma once

#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <optional>

namespace cafnode::orders {

/// What fills add up to, in whichever order they come. So the next fill of an order need not read the earlier ones.
struct fill_totals {
  base::numeric amount{};
  base::numeric value{};         // amounts times prices
  base::numeric inverse_value{}; // amounts divided by prices
  base::numeric lowest_price{};
  base::numeric highest_price{};
  bool has_fine_price = false; // one has more than eight places
  std::int64_t latest_ms = 0;

  void add(base::numeric price, base::numeric traded, std::int64_t at_ms = 0) noexcept;

  /// Takes a fill out of the sums. The bounds stay.
  void subtract(base::numeric price, base::numeric traded) noexcept;

  /// Weighted by the amounts. It has eight places where no price has more, and otherwise 18. None: nothing has traded.
  [[nodiscard]] std::optional<base::numeric> average_price() const noexcept;

  /// The average of an inverse contract, likewise.
  [[nodiscard]] std::optional<base::numeric> harmonic_price() const noexcept;

  friend bool operator==(const fill_totals&, const fill_totals&) = default;
};

} // namespace cafnode::orders
