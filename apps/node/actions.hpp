#pragma once

#include "actors/session/board.hpp"
#include "actors/session/depot.hpp"
#include "control/control_actions.hpp"
#include "control/node_views.hpp"
#include "control/telemetry/telemetry.hpp"
#include "control/tree/tree_view.hpp"
#include "runtime/faults/fault_desk.hpp"
#include "runtime/process/services.hpp"
#include "trading/order_service.hpp"

#include <caf/actor_system.hpp>

#include <memory>

namespace cafnode::node {

/// The process at a path; null: none runs there. Children are found in the tree; a root is nobody's child. Any thread.
[[nodiscard]] caf::actor find_process(const control::tree_view& tree, process::services& services,
                                      const std::string& path);

/// What the control API can do to this node: kills and restarts by path, closes, and orders through `orders`; null:
/// a service of their own, for a node of no cluster. All pointers outlive the functions, and none of these blocks the
/// control thread.
[[nodiscard]] control::control_actions make_actions(caf::actor_system& system, process::services& services,
                                                    std::shared_ptr<session::board> board,
                                                    std::shared_ptr<const control::tree_view> tree,
                                                    const std::shared_ptr<trading::order_service>& orders = nullptr);

/// Has moves, closes and reconciliations of a pool's connections go to the keeper of the pools. `views` outlives the
/// actions.
void add_pools(control::control_actions& actions, caf::actor_system& system, const control::node_views& views);

/// Lets the control API ask `keeper` for the configuration.
void add_config(control::control_actions& actions, caf::actor_system& system, caf::actor keeper);

/// Opens the processes of `system` to faults, and so this whole process: the tree at `root`, and the node_faults.
/// `told` hears of each. Before the first process is spawned.
[[nodiscard]] std::shared_ptr<faults::fault_desk> open_to_faults(caf::actor_system& system, const std::string& root,
                                                                 std::shared_ptr<control::telemetry> told);

/// For node_views::instruments: the lists of the node's own connections, and of its pools. `pools` may be null.
[[nodiscard]] decltype(control::node_views::instruments) instruments_of(const std::shared_ptr<session::depot>& sessions,
                                                                        std::shared_ptr<const pool::pool_board> pools);

/// For node_views::strategy_pools. `pools` may be null.
[[nodiscard]] decltype(control::node_views::strategy_pools)
strategy_pools_of(const std::shared_ptr<session::depot>& sessions, std::shared_ptr<const pool::pool_board> pools);

} // namespace cafnode::node
