#pragma once

#include "actors/pool/state/pool_command.hpp"

#include <caf/fwd.hpp>

#include <functional>
#include <optional>

namespace cafnode::cluster {
class cluster_log;
} // namespace cafnode::cluster

namespace cafnode::pool {

/// Makes a checkpoint of all that the log has committed, from a second copy of the state on CAF's scheduler. So no
/// order waits for it. `done` is called on that thread; with none, the log's queue cannot be read from its beginning.
/// It is never called if the log ends meanwhile. With `converts`, it is of the entries of earlier levels alone.
void build_checkpoint(caf::actor_system& system, cluster::cluster_log& log, bool converts,
                      std::function<void(std::optional<command::checkpoint>)> done);

} // namespace cafnode::pool
