#pragma once

#include "actors/pool/pool_offer.hpp"
#include "actors/pool/state/pool_state.hpp"

#include <string>

namespace cafnode::pool {

/// Why the pool must not take the key of `offer`; empty: it may. `account` is the one that the exchange has named for
/// that key, or empty. While orders live, another key has to be proven to be of their account: any other account would
/// not list them, and they would be placed a second time. Pure.
[[nodiscard]] std::string why_key_is_refused(const pool_state& state, const pool_spec& offer,
                                             const std::string& account);

/// Sets the tenure's doubt about the account of its pool. An account has one name, so two pools have the same name
/// for theirs exactly if the exchange reports the same ID. A pool that has traded goes on beside a new one that has
/// not. `is_unreadable`: its key may not read the ID.
void judge_account(const pool_state& state, const std::vector<pool_offer>& offers, const pool_offer& offer,
                   bool is_unreadable, session::tenure& tenure);

} // namespace cafnode::pool
