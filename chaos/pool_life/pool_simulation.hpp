#pragma once

#include "chaos/driver/simulation.hpp"

namespace cafnode::chaos {

/// `caf-chaos pools`: whole nodes with a pool, under orders.
class pool_simulation final : public driver::simulation {
public:
  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
  [[nodiscard]] driver::step_lists steps(const driver::trial& wanted) const override;
  [[nodiscard]] std::string summary(const driver::sweep_totals& totals) const override;
  [[nodiscard]] std::vector<std::string> problems(const driver::sweep_totals& totals) const override;
};

} // namespace cafnode::chaos
