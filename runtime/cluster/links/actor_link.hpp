#pragma once

#include "runtime/cluster/links/line.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/system_config.hpp"

#include <functional>
#include <memory>
#include <string>

/// Where a link that two nodes have made becomes one of CAF's: its broker speaks BASP over our line. Nothing of
/// CAF connects, accepts or shakes hands: it could block everybody for a node that does not answer, and would take any
/// certificate of the authority for any node.
namespace cafnode::cluster {

/// Before the actor system is made. `drawn_id` is not 0, and no other start of any node has it: it takes the place of
/// CAF's own name of a node, which two containers share, and by which a handle would outlive its node.
void prepare_actor_links(process::system_config& config, std::uint64_t drawn_id);

/// Where the broker runs, which is where lines for actors are read. Null: that home has stopped, and is about to go.
void run_actor_links(caf::actor_system& system, process::home* where);

/// How many messages were not sent to other nodes because they were too long.
[[nodiscard]] std::uint64_t messages_too_long(caf::actor_system& system);

/// At the end that was dialed: who dialed gets `agent`, a process of this node.
void offer_agent(caf::actor_system& system, std::shared_ptr<line> over, const caf::actor& agent);

/// What came of it: the other node's agent, or why there is none.
using fetched = std::function<void(const caf::actor& agent, const std::string& why)>;

/// At the end that dialed: calls `done` once, while `self` runs.
void fetch_agent(process::process_base& self, const std::shared_ptr<line>& over, fetched done);

} // namespace cafnode::cluster
