#pragma once

#include "actors/risk/holdings.hpp"

// The rules divide a liquidation only among positions that they compare with the exchange's, and whose step they know.
// Any other liquidation changes only the profit books, which note each position's share of it until an operator sets
// the position. Pure.

namespace cafnode::risk {

/// Takes those shares out of the sizes, in whole steps of each instrument so that the rest can be closed.
void apply_forced_shares(holdings& held);

} // namespace cafnode::risk
