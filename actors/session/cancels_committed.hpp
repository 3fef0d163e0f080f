#pragma once

#include "runtime/process/messages.hpp"

#include <cstdint>
#include <vector>

namespace cafnode::session {

/// As `cancels_written`, for orders that the cluster's log has cancelled already: by a halt, a revoked key, the end of
/// a lease or a cancel-all; or that a pool has withdrawn on this node. To the gate, which sends their cancels without
/// waiting for the log.
struct cancels_committed {
  std::vector<std::uint64_t> intents;
  bool is_account_wide = false; // the whole account is halted, and none of its orders is wanted
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::cancels_committed)
