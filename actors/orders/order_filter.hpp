#pragma once

#include "actors/orders/intent.hpp"

#include <optional>
#include <string>

namespace cafnode::orders {

/// Whether only a pool's log may cancel this order for that holder of an exclusive key. A node that is cut off still
/// hears from the exchange, so an order that it has found there may be a newer holder's.
[[nodiscard]] inline bool may_be_successors(const intent& order, std::uint64_t holder) noexcept {
  return holder != 0 && order.origin.holder == 0;
}

/// Selects orders by their terms. An empty filter matches every order but protective stops.
struct order_filter {
  std::string instrument{}; // empty: any
  std::optional<venues::side> side{};
  std::string key{}; // of a strategy; empty: any order
  bool with_protective = false;
  std::uint64_t holder = 0; // of an exclusive key, who asks: no order of a later holder matches

  [[nodiscard]] bool matches(const intent& one) const noexcept {
    return (instrument.empty() || one.asked.instrument == instrument) && (!side || one.asked.side == *side) &&
           (key.empty() || one.origin.key == key) && (with_protective || !one.asked.is_protective) &&
           (holder == 0 || one.origin.holder <= holder);
  }
};

} // namespace cafnode::orders
