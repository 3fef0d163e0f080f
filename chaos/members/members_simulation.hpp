#pragma once

#include "chaos/driver/simulation.hpp"

namespace cafnode::chaos {

/// `caf-chaos members`: who is in a cluster. Its faults share one random stream with all else, so it has no steps that
/// could be left out without changing the rest.
class members_simulation final : public driver::simulation {
public:
  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
  [[nodiscard]] std::string summary(const driver::sweep_totals& totals) const override;
};

} // namespace cafnode::chaos
