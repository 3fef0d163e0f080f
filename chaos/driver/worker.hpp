#pragma once

#include "chaos/driver/simulation.hpp"
#include "chaos/search/job_pool.hpp"

#include <cstddef>
#include <functional>

namespace cafnode::chaos::driver {

using trial_source = std::function<trial(std::size_t index)>;

/// False: no more results are wanted.
using result_sink = std::function<bool(std::size_t index, run_result result)>;

/// Runs the trials 0 to `count` - 1 in worker processes. A run that ends its worker, or never ends, breaks the rule
/// `crashed` or `endless` and costs no other run. With one process the results come in order.
void run_in_workers(simulation& subject, const job_pool::options& pool, std::size_t count, const trial_source& trial_of,
                    const result_sink& take);

/// The same for one trial.
[[nodiscard]] run_result run_in_worker(simulation& subject, const trial& wanted);

/// False if the run crashed or never ended.
[[nodiscard]] bool has_finished(const run_result& result);

} // namespace cafnode::chaos::driver
