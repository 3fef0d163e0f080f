#pragma once

#include "chaos/report/run_record.hpp"

#include <cstdint>
#include <vector>

namespace cafnode::chaos {

struct run_history;

/// Counts for each kill what the workload's orders suffered until the next kill, from the exchange's log and the
/// answers that users got. An order counts once, by its worst harm. `began_us` is when the run began. Pure.
void count_harm(std::vector<recorded_recovery>& rows, const run_history& history, std::int64_t began_us);

} // namespace cafnode::chaos
