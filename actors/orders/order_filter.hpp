#pragma once

#include "actors/orders/intent.hpp"

#include <optional>
#include <string>

namespace cafnode::orders {

/// Selects orders by their terms. An empty filter matches every order.
struct order_filter {
  std::string instrument{}; // empty: any
  std::optional<venues::side> side{};
  std::string key{}; // of a strategy; empty: any order

  [[nodiscard]] bool matches(const intent& one) const noexcept {
    return (instrument.empty() || one.asked.instrument == instrument) && (!side || one.asked.side == *side) &&
           (key.empty() || one.origin.key == key);
  }
};

/// Format 2 has no field for the key, so it follows the instrument. To an older node that matches nothing.
template<class Archive>
void fields(Archive& all, order_filter& of) {
  auto both = of.key.empty() ? of.instrument : keyed_id(of.instrument, of.key);
  all(both, of.side);
  if constexpr (requires { all.rest(); }) {
    const auto sign = both.find(key_sign);
    of.instrument = both.substr(0, sign);
    of.key = sign == std::string::npos ? std::string{} : both.substr(sign + 1);
  }
}

} // namespace cafnode::orders
