#pragma once

#include "actors/pool/pool_inputs.hpp"

namespace cafnode::pool {

/// The child `pools` of the tree `cluster`: a supervisor of the sessions, the controller and the keeper. The last two
/// are pinned to `where`. The end of the keeper or of that supervisor is a loss of all that this node has of pools. The
/// controller is restarted alone.
[[nodiscard]] supervision::child_spec pools_child(process::home& where, pool_inputs inputs);

} // namespace cafnode::pool
