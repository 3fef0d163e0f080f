#pragma once

#include "chaos/driver/mutant.hpp"

#include <array>

namespace cafnode::chaos {

/// A wrong behaviour of the pools that can be switched on.
using pool_mutant = driver::mutant;

inline constexpr std::array pool_mutants{
    pool_mutant{"sent_uncommitted", "actors/pool/berth.cpp", "sends an order before the log has its plan"},
    pool_mutant{"answered_uncommitted", "actors/pool/order_desk.cpp",
                "answers before the log has what the answer rests on"},
    pool_mutant{"stale_tenure_writes", "actors/pool/state/pool_state.cpp",
                "takes records of a node that has lost the connection"},
    pool_mutant{"batch_skipped", "actors/pool/state/pool_state.cpp", "takes a batch though the one before it was lost"},
    pool_mutant{"id_unclaimed", "actors/pool/state/pool_state_orders.cpp", "lets two connections place one id"},
    pool_mutant{"block_unswept", "actors/session/gate/block_sweeper.cpp",
                "does not look for orders that left ahead of their records"},
    pool_mutant{"stray_unnamed", "actors/session/gate/block_sweeper.cpp",
                "does not know such an order when its user asks again"},
    pool_mutant{"late_edit_passes", "actors/pool/edit_guard.cpp", "lets an edit that was held up undo a later one"},
    pool_mutant{"share_ignored", "actors/pool/tenancy.cpp", "spends the whole account on each node"},
    pool_mutant{"share_taken_unseen", "actors/pool/state/pool_state.cpp",
                "gives a share away before its node has heard of that"},
    pool_mutant{"share_taken_early", "actors/pool/plan/coordinator.cpp", "gives a share away before its lease is over"},
    pool_mutant{"loss_unnoticed", "actors/pool/plan/coordinator.cpp", "waits for a lost node to come back"},
    pool_mutant{"moved_without_logout", "actors/pool/tenancy.cpp", "closes a connection that is being moved"},
    pool_mutant{"fill_uncovered", "actors/pool/state/pool_state_orders.cpp", "owes no cover for a fill"},
};

} // namespace cafnode::chaos
