#pragma once

#include "chaos/driver/simulation.hpp"

namespace cafnode::chaos {

/// `caf-chaos market`: the gateway's source of market data against an exchange that mutes, delays and spoils channels.
/// The seeds take the venues in turn.
class market_simulation final : public driver::simulation {
public:
  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
};

} // namespace cafnode::chaos
