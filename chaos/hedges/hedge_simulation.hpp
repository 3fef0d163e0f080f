#pragma once

#include "chaos/driver/simulation.hpp"
#include "conf/node_config.hpp"

namespace cafnode::chaos {

/// `caf-chaos hedges`: whole nodes with a pool on one exchange that is hedged on another.
class hedge_simulation final : public driver::simulation {
public:
  /// A venue that is not given is drawn for each run.
  explicit hedge_simulation(std::optional<conf::venue> from = {}, std::optional<conf::venue> to = {})
      : from_{from}, to_{to} {}

  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
  [[nodiscard]] driver::step_lists steps(const driver::trial& wanted) const override;
  [[nodiscard]] std::vector<std::string> problems(const driver::sweep_totals& totals) const override;
  [[nodiscard]] std::string replay_flags() const override;

private:
  std::optional<conf::venue> from_;
  std::optional<conf::venue> to_;
};

} // namespace cafnode::chaos
