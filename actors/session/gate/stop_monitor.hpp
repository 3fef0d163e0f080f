#pragma once

#include "actors/session/gate/gate_core.hpp"

#include <map>

namespace cafnode::session::gate {

/// Raises an alarm for a protective stop-loss that has fired and whose order rests: the market has passed its limit.
class stop_monitor {
public:
  explicit stop_monitor(const gate_core& core) : core_{core} {}

  /// An order is told once, at the second look that finds it: at the first, its fills may be on their way.
  void look();

private:
  const gate_core& core_;
  std::map<std::uint64_t, std::uint64_t> looks_; // by order, of those that rested at the last look
};

} // namespace cafnode::session::gate
