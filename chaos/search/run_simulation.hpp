#pragma once

#include "chaos/driver/simulation.hpp"
#include "chaos/judge/tally.hpp"
#include "chaos/plan/run_plan.hpp"

namespace cafnode::chaos {

/// The commands `sim`, `pools`, `etcd` and `hedges`. They differ in the plans that they draw.
enum class run_kind : std::uint8_t { nodes, pools, etcd, hedges, stops, accounts, protection, takeover, succession };

struct run_choice {
  run_kind kind = run_kind::nodes;
  life_size size{};                        // pools and etcd take only its venue, hedges nothing of it
  std::optional<conf::venue> hedge_from{}; // none: it is drawn for each run
  std::optional<conf::venue> hedge_to{};   // likewise
};

/// Whole nodes against the exchange simulator, for the driver.
class run_simulation : public driver::simulation {
public:
  explicit run_simulation(const run_choice& choice = {}) : choice_{choice} {}

  [[nodiscard]] driver::simulation_info info() const override;
  [[nodiscard]] driver::run_result run(const driver::trial& wanted) override;
  [[nodiscard]] driver::step_lists steps(const driver::trial& wanted) const override;
  void collect(const driver::run_result& result) override;
  [[nodiscard]] std::string summary(const driver::sweep_totals& totals) const override;
  [[nodiscard]] std::vector<std::string> problems(const driver::sweep_totals& totals) const override;
  [[nodiscard]] std::optional<std::string> difference(const driver::run_result& first,
                                                      const driver::run_result& second) const override;
  [[nodiscard]] std::string replay_flags() const override;

  /// The plan of a trial, less what it omits.
  [[nodiscard]] run_plan plan(const driver::trial& wanted) const;

private:
  run_choice choice_;
  canary canary_; // of a worker: it stays awake from one run to the next

  // Of the runs that were collected.
  std::size_t orders_ = 0;
  std::size_t fills_ = 0;
  std::map<std::string, std::size_t> hits_; // of faults, by type
  tally found_;
};

} // namespace cafnode::chaos
