#pragma once

#include "chaos/report/run_record.hpp"
#include "runtime/terminal/text.hpp"

#include <string>

// The tree of the kinds of actors, with what each kill has cost. Empty for a run without `each_actor`.

namespace cafnode::chaos {

[[nodiscard]] std::string recovery_table(const run_record& run, const terminal::look& how);

[[nodiscard]] std::string html_recoveries(const run_record& run);

} // namespace cafnode::chaos
