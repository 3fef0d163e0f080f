#pragma once

#include "actors/orders/account_positions.hpp"
#include "actors/session/session_context.hpp"

#include <set>
#include <string>

namespace cafnode::session {

/// Where any connection of this session's account has a stop that is not settled, fired or not.
[[nodiscard]] inline std::set<std::string> instruments_with_stops(const session_context& context) {
  std::set<std::string> found;
  const auto look = [&found](const orders::ledger& book) {
    for (const auto& [number, one] : book.live())
      if (one.asked.trigger)
        found.insert(one.asked.instrument);
  };
  look(context.orders->book());
  if (context.positions != nullptr)
    context.positions->each_ledger(look);
  return found;
}

} // namespace cafnode::session
