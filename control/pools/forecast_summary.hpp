#pragma once

#include "actors/pool/plan/node_selector.hpp"
#include "control/api_value.hpp"

namespace cafnode::control {

namespace api {
struct pool_forecast;
} // namespace api

/// The forecasts that are due for a pool, one sentence each, for `status`.
[[nodiscard]] std::vector<std::string> due_forecasts(const pool::pool_tables& tables, const pool::lookout& seen,
                                                     const pool::pool_spec& pool);

/// The forecasts of one node in one pool.
[[nodiscard]] api::list<api::pool_forecast>
describe_forecasts(const pool::lookout& seen, const pool::node_selector::candidate& node, const pool::pool_spec& pool);

} // namespace cafnode::control
