#pragma once

#include "actors/pool/plan/lookout.hpp"

namespace cafnode::pool {

/// How many logged-in spares `node` should keep for this pool, `most` at most: as many connections as it would get
/// after the loss of one other node. The sessions that `pool.sessions_max` leaves are dealt out among the account's
/// pools and nodes by the log alone, so all nodes together stay within it.
[[nodiscard]] std::uint32_t spares_wanted(const pool_tables& tables, const lookout& seen, const pool_spec& pool,
                                          const std::string& node, std::uint32_t most);

/// Whether `node` needs a spare of this pool to have any session of the account. With it the node can cancel and close
/// when it is the only one left.
[[nodiscard]] bool lacks_session(const pool_tables& tables, const pool_spec& pool, const std::string& node);

/// The setback of `node` in this pool, if the account has room for a spare whose login would end it; else null.
[[nodiscard]] const lookout::setback* setback_to_try(const pool_tables& tables, const lookout& seen,
                                                     const pool_spec& pool, const std::string& node);

/// Whether every connection of the pool's account is live and reconciled, so that a spare's set-up delays none.
[[nodiscard]] bool is_account_at_rest(const pool_tables& tables, const pool_spec& pool);

} // namespace cafnode::pool
