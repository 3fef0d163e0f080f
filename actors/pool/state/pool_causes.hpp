#pragma once

#include <string>

namespace cafnode::pool {

struct pool_tables;

/// Names a connection of the pool that is not live, and why. Empty: all are live, or no cause is known.
[[nodiscard]] std::string why_not_live(const pool_tables& tables, const std::string& pool);

/// What the exchange has said as it refused a connection of the pool for good, with the remedy. Empty: it has not.
[[nodiscard]] std::string why_refused(const pool_tables& tables, const std::string& pool);

} // namespace cafnode::pool
