#pragma once

#include "chaos/driver/simulation.hpp"
#include "conf/node_config.hpp"

namespace cafnode::chaos {

struct pool_life_plan;

/// `caf-chaos pools` and `caf-chaos etcd`: whole nodes with a pool, under orders.
class pool_simulation final : public driver::simulation {
public:
  explicit pool_simulation(conf::venue venue = conf::venue::deribit,
                           conf::log_backend backend = conf::log_backend::embedded)
      : venue_{venue}, backend_{backend} {}

  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
  [[nodiscard]] driver::step_lists steps(const driver::trial& wanted) const override;
  [[nodiscard]] std::string summary(const driver::sweep_totals& totals) const override;
  [[nodiscard]] std::vector<std::string> problems(const driver::sweep_totals& totals) const override;
  [[nodiscard]] std::string replay_flags() const override;

private:
  [[nodiscard]] conf::venue venue_for(const driver::trial& wanted) const;
  [[nodiscard]] pool_life_plan plan_for(const driver::trial& wanted) const;

  conf::venue venue_;
  conf::log_backend backend_;
};

} // namespace cafnode::chaos
