#pragma once

#include "runtime/cluster/agent_inputs.hpp"
#include "runtime/process/home.hpp"
#include "supervisors/event.hpp"

#include <caf/actor.hpp>

namespace cafnode::cluster {

/// Starts the agent of a node at `where` and the keeper of its log at `streams`, under a supervisor of their own, which
/// is given. An agent that crashes begins anew, and so do its links. Asked to stop, a master hands over, and then the
/// node says good-bye. `events` may be null.
[[nodiscard]] caf::actor start_agent(caf::actor_system& system, process::home& where, process::home& streams,
                                     agent_inputs inputs, std::shared_ptr<supervision::event_sink> events);

// What a desk and a detector call to reach whichever agent runs. `system` outlives both, and so does `log` unless it is
// null.
[[nodiscard]] link_desk::calls calls_to_agent(const caf::actor_system& system);
[[nodiscard]] detector::on_news news_to_agent(const caf::actor_system& system, cluster_log* log);

} // namespace cafnode::cluster
