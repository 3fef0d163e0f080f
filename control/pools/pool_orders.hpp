#pragma once

#include "actors/orders/account_positions.hpp"
#include "control/api_fault.hpp"
#include "control/orders/order_finder.hpp"

namespace cafnode::control {

/// The orders of pools, from this node's copy of the log. Each is empty, null or false on a node of no cluster.

[[nodiscard]] bool has_pools(const node_views& views);
/// Whether that is a pool, or a connection of one, wherever it runs.
[[nodiscard]] bool is_pooled(const node_views& views, std::string_view name);
/// Whether a connection of this node's own is called so, too: its file need not have the pools of the others.
[[nodiscard]] bool is_namesake(const node_views& views, const std::string& name);
/// Why that would cancel orders; none: it would not.
[[nodiscard]] std::optional<api_fault> why_not_drained(const node_views& views, const std::string& node);
[[nodiscard]] std::vector<order_holder> pool_holders(const node_views& views);
/// For their fills and positions.
[[nodiscard]] std::shared_ptr<const orders::order_records> pool_records(const node_views& views);
/// Under the names that the pools have for them now.
[[nodiscard]] std::vector<std::shared_ptr<const orders::account_positions>> pool_accounts(const node_views& views);
/// Of each pool the order that was distributed under this id, with the amounts and fills of all its parts. `pool` may
/// be empty.
[[nodiscard]] std::vector<held_order> find_distributed(const node_views& views, const std::string& pool,
                                                       const std::string& id);
/// That this node cannot know the orders of that connection yet; of all, where it is empty.
[[nodiscard]] std::optional<api_fault> not_read_yet(const node_views& views, const std::string& connection);
/// That a name is of no connection here; with its node, where it is one of a pool.
[[nodiscard]] api_fault not_here(const node_views& views, std::string_view connection);

} // namespace cafnode::control
