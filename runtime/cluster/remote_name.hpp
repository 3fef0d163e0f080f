#pragma once

#include "runtime/process/messages.hpp"
#include "runtime/process/process_base.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace cafnode::cluster {

/// What the agent of a node is called, in its names and in its tree.
inline constexpr std::string_view agent_name = "cluster/agent";

/// A process anywhere in the cluster, this node included.
struct remote_name {
  std::string node;
  std::uint64_t incarnation = 0; // the id of a life of that node; 0: whichever runs now
  std::string name;              // one that it has claimed (name_registry), or else its path in the tree
};

/// One that its own node has just found alive. It is asked, told and watched like a process at home, with parcels. The
/// handle ends with the process, for its reason, or with the link, for `peer_unavailable`; then the process may live
/// on, and has to be found again. It never leads to another incarnation.
struct remote_process {
  caf::actor handle;
  std::uint64_t incarnation = 0;
};

/// Calls one of the two, later, on the thread of `self`. The reason is `refused` where there is no such process or
/// incarnation, and `peer_unavailable` where the node cannot be asked now.
void find_process(process::process_base& self, remote_name wanted, std::function<void(const remote_process&)> found,
                  process::process_base::failure_function missed);

/// The process of this node that has this name or path; null: none that lives. Any thread.
[[nodiscard]] caf::actor find_here(const caf::actor_system& system, std::string_view name);

/// Null: it has ended, and is started again soon; or this node is in no cluster. Any thread.
[[nodiscard]] caf::actor find_agent(const caf::actor_system& system);

} // namespace cafnode::cluster

CAFNODE_LOCAL_MESSAGE(cafnode::cluster::remote_name)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::remote_process)
