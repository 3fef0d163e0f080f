#pragma once

#include "runtime/cluster/links/actor_wire.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/system_config.hpp"

#include <functional>
#include <memory>
#include <string>

/// Where a link that two nodes have made becomes one of CAF's: its broker speaks BASP over our wire. Nothing of
/// CAF connects, accepts or shakes hands: it could block everybody for a node that does not answer, and would take any
/// certificate of the authority for any node.
namespace cafnode::cluster {

/// Before the actor system is made.
void prepare_actor_links(process::system_config& config);

/// At the end that was dialed: who dialed gets `agent`, a process of this node.
void offer_agent(caf::actor_system& system, actor_wire& wire, const caf::actor& agent);

/// What came of it: the other node's agent, or why there is none.
using fetched = std::function<void(const caf::actor& agent, const std::string& why)>;

/// At the end that dialed: calls `done` once, while `self` runs.
void fetch_agent(process::process_base& self, const std::shared_ptr<actor_wire>& wire, fetched done);

} // namespace cafnode::cluster
