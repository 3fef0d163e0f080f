#pragma once

#include "runtime/process/process_base.hpp"
#include "trading/strategy_service.hpp"

namespace cafnode::trading {

/// Cancels the orders on the node's own connections that the rules forbid. Outside a cluster it also ends the leases of
/// strategies that have run out. It has no state, so a restart only delays that.
///
/// Accepts: nothing. Stops: when asked.
class lease_monitor final : public process::process_base {
public:
  lease_monitor(caf::actor_config& config, std::string label, std::shared_ptr<strategy_service> strategies)
      : process_base{config, std::move(label)}, strategies_{std::move(strategies)} {}

private:
  caf::behavior behave() override {
    tick();
    return {};
  }

  void tick() {
    timer_ = after(strategies_->tick(), [this] { tick(); });
  }

  std::shared_ptr<strategy_service> strategies_;
  process::timer timer_;
};

} // namespace cafnode::trading
