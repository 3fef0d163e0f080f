#pragma once

#include "actors/orders/intent.hpp"

#include <optional>
#include <string>

namespace cafnode::orders {

/// Selects orders by their terms. An empty filter matches every order.
struct order_filter {
  std::string instrument{}; // empty: any
  std::optional<venues::side> side{};

  [[nodiscard]] bool matches(const intent& one) const noexcept {
    return (instrument.empty() || one.asked.instrument == instrument) && (!side || one.asked.side == *side);
  }
};

template<class Archive>
void fields(Archive& all, order_filter& of) {
  all(of.instrument, of.side);
}

} // namespace cafnode::orders
