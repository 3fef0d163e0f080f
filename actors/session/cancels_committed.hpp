#pragma once

#include "runtime/process/messages.hpp"

#include <cstdint>
#include <vector>

namespace cafnode::session {

/// As `cancels_written`, for orders that the cluster's log has cancelled already: by a halt, a revoked key, the end of
/// a lease or a cancel-all. To the gate, which sends their cancels without waiting for the log again.
struct cancels_committed {
  std::vector<std::uint64_t> intents;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::cancels_committed)
