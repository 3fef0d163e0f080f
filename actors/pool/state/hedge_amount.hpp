#pragma once

#include "conf/node_config.hpp"

#include <optional>

namespace cafnode::pool {

/// An amount to sixteen places: `rounded` plus `dust` units of the sixteenth.
struct hedge_amount {
  base::numeric rounded{};
  std::int64_t dust = 0; // half a unit of the eighth place at most

  friend bool operator==(const hedge_amount&, const hedge_amount&) = default;
};

/// `balance` plus the converted `amount`, which is signed. A quotient is cut off behind the sixteenth place, alike for
/// both signs. None: the size needs a price and that is not above zero, or the sum is beyond `most`.
[[nodiscard]] std::optional<hedge_amount> add_converted(hedge_amount balance, const conf::hedge_size& size,
                                                        base::numeric amount, base::numeric price,
                                                        base::numeric most) noexcept;

} // namespace cafnode::pool
