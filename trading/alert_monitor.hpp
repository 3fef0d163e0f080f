#pragma once

#include "actors/risk/alert_states.hpp"
#include "actors/risk/holdings.hpp"
#include "trading/position_guard.hpp"

namespace cafnode::trading {

/// Publishes the events of the alerts that were raised or cleared.
void tell_alerts(const risk::alert_states::step& step, base::moment now,
                 const std::function<void(observe::event)>& tell);

/// Tells of little margin, a lost exchange, a node that stays down and a wrong clock. Of the guard's thread.
class alert_monitor {
public:
  static constexpr std::chrono::seconds look_every{1};
  static constexpr std::chrono::seconds exchange_lost_after{30};
  static constexpr std::chrono::seconds node_lost_after{60};
  static constexpr std::chrono::seconds clock_wrong_after{3};
  static constexpr std::chrono::seconds cleared_after{3};

  void look(const guard_inputs& inputs, const risk::holdings& held, base::moment now);

private:
  /// Without a majority the holdings are not known, and what was found stands.
  void look_at_margins(const guard_inputs& inputs, const risk::holdings& held, base::time_point now);

  risk::alert_states states_{cleared_after};
  std::vector<risk::alert_condition> margins_;
  base::time_point due_{};
};

} // namespace cafnode::trading
