#pragma once

#include "actors/pool/state/pool_state.hpp"

// What a hedge or a cover owes is a sum of fills, and a flatten's fills are among them. Pure.
namespace cafnode::pool {

/// Books a flatten's fill, which the positions have already. A hedge that it has closed is owed again. Gives the rest
/// of its change of the position, which is hedged or covered as that of any fill.
[[nodiscard]] base::numeric count_closing_fill(const pool_state& state, pool_tables& tables, const std::string& pool,
                                               const orders::told_fill& fill);

/// Two flat sides owe nothing. After a flatten their sums can still differ, where a size depends on the price.
void settle_flat_sides(const pool_state& state, pool_tables& tables);

} // namespace cafnode::pool
