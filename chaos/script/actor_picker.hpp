#pragma once

#include "chaos/stage/stage.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <string>

namespace cafnode::chaos {

/// Chooses one of several actors for a fault. The death of an idle actor proves little, so it follows the orders. Pure.
class actor_picker {
public:
  /// `supervisor` is null for a root.
  using filter = std::function<bool(const seen_actor& actor, const seen_actor* supervisor)>;

  void take(const told_event& happened);

  /// A running actor of `seen` that passes the filter, or null. Without orders near any, it is on the first node, which
  /// takes the workload's requests.
  [[nodiscard]] const seen_actor* pick(const sight& seen, const filter& accepts) const;

private:
  std::map<std::string, std::size_t, std::less<>> order_events_; // by the `stable_name` of a connection
};

} // namespace cafnode::chaos
