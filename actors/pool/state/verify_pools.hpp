#pragma once

#include <string>
#include <vector>

namespace cafnode::pool {

class pool_state;

/// Recomputes what the state keeps beside its orders and rules, and names each sum or index that differs. It takes time
/// in proportion to the unsettled orders. Pure.
[[nodiscard]] std::vector<std::string> verify(const pool_state& state);

/// The two halves of that, for a thread that has other work in between.
[[nodiscard]] std::vector<std::string> verify_tables(const pool_state& state);
[[nodiscard]] std::vector<std::string> verify_ledgers(const pool_state& state);

} // namespace cafnode::pool
