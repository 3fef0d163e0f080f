#pragma once

#include "chaos/driver/simulation.hpp"
#include "chaos/life/verdict.hpp"
#include "chaos/search/batch.hpp"

namespace cafnode::chaos {

/// `caf-chaos sim`: whole nodes against the exchange simulator, checked by the exchange's log.
class node_simulation : public driver::simulation {
public:
  explicit node_simulation(const batch_options& options) : size_{options.size}, repeat_every_{options.twice_each} {}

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
  [[nodiscard]] life_plan plan(const driver::trial& wanted) const;

  /// Orders, fills, faults and dangers of the runs that were collected.
  [[nodiscard]] const batch_report& collected() const noexcept { return collected_; }

private:
  life_size size_;
  std::uint64_t repeat_every_;
  canary canary_; // of a worker: it stays awake from one run to the next
  batch_report collected_;
};

/// A verdict as the driver reads it.
[[nodiscard]] driver::run_result to_result(const verdict& found);

} // namespace cafnode::chaos
