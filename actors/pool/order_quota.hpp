#pragma once

#include "actors/pool/keeper_context.hpp"

/// The limits of an account for orders and edits go to the nodes that use them. docs/concepts/pools.md has the rules.
namespace cafnode::pool {

/// What this node may use of them. None: as much as of the account's other limits.
[[nodiscard]] std::optional<session::order_share> order_quota_of(const keeper_context& at, const std::string& account);

/// For the master.
[[nodiscard]] std::vector<command::grant> order_grants(const keeper_context& at);

} // namespace cafnode::pool
