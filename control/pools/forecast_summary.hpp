#pragma once

#include "actors/pool/plan/node_selector.hpp"
#include "control/json_writer.hpp"

namespace cafnode::control {

/// The forecasts that are due for a pool, one sentence each, for `status`.
[[nodiscard]] std::vector<std::string> due_forecasts(const pool::pool_tables& tables, const pool::lookout& seen,
                                                     const pool::pool_spec& pool);

/// The field `forecasts` of one node in one pool.
void write_forecasts(json_writer& out, const pool::lookout& seen, const pool::node_selector::candidate& node,
                     const pool::pool_spec& pool);

} // namespace cafnode::control
