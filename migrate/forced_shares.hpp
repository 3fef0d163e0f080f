#pragma once

#include "actors/risk/holdings.hpp"

// Below level 9, a liquidation changes only the profit books: they note each position's share of
// it until an operator sets the position. Readers need not know that. Pure.

namespace cafnode::migrate {

/// Takes those shares out of the sizes, in whole steps of each instrument so that the rest can be closed.
void apply_forced_shares(risk::holdings& held);

} // namespace cafnode::migrate
