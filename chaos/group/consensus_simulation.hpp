#pragma once

#include "chaos/driver/simulation.hpp"

namespace cafnode::chaos {

/// `caf-chaos consensus`: the replicated log and its master.
class consensus_simulation final : public driver::simulation {
public:
  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
  [[nodiscard]] driver::step_lists steps(const driver::trial& wanted) const override;
  [[nodiscard]] std::string summary(const driver::sweep_totals& totals) const override;
};

} // namespace cafnode::chaos
