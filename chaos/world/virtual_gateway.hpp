#pragma once

#include "apps/assembly/node_assembly.hpp"
#include "chaos/world/memory_socket.hpp"
#include "runtime/virtual/virtual_world.hpp"

#include <memory>
#include <vector>

namespace cafnode::chaos {

/// Runs a virtual node's real gateway: the agenda of its computer is the event loop, and clients come over memory
/// sockets. The gateway reads no market data.
class virtual_gateway {
public:
  /// All that is given outlives it.
  virtual_gateway(node::assembled_node& core, virtual_time::virtual_world& world, sim::agenda& io, std::uint64_t seed);
  virtual_gateway(const virtual_gateway&) = delete;
  virtual_gateway& operator=(const virtual_gateway&) = delete;
  ~virtual_gateway();

  /// A client asks for the native API.
  void accept(const std::shared_ptr<memory_socket>& socket);

  /// The process is killed: its sockets close, and nothing that was posted runs.
  void seal();

private:
  class task_table;

  node::assembled_node& core_;
  std::shared_ptr<task_table> tasks_;
  gateway::gateway_service* gateway_ = nullptr; // of `core_`
  std::vector<std::shared_ptr<memory_socket>> sockets_;
};

} // namespace cafnode::chaos
