#pragma once

#include "actors/pool/state/pool_state.hpp"

#include <string>

namespace cafnode::pool {

/// Why the pool must not take the key of `offer`; empty: it may. `account` is the one that the exchange has named for
/// that key, or empty. While orders live, another key has to be proven to be of their account: any other account would
/// not list them, and they would be placed a second time. Pure.
[[nodiscard]] std::string why_key_is_refused(const pool_state& state, const pool_spec& offer,
                                             const std::string& account);

} // namespace cafnode::pool
