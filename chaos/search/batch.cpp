#include "chaos/search/batch.hpp"

#include "chaos/search/node_simulation.hpp"

#include <utility>

namespace cafnode::chaos {

batch_report live_batch(const batch_options& options) {
  node_simulation subject{options};
  auto swept = driver::sweep(subject, {{options.first}, options.seeds, options.processes});
  auto report = subject.collected();
  report.lives = swept.totals.runs;
  report.twice = swept.totals.repeated;
  report.failed = std::move(swept.failures);
  return report;
}

} // namespace cafnode::chaos
