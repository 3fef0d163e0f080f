#pragma once

#include "apps/assembly/node_assembly.hpp"
#include "apps/node/control.hpp"
#include "apps/node/sight.hpp"

#include <memory>
#include <string>

namespace cafnode::host {
class actor_host;
} // namespace cafnode::host

namespace cafnode::node {

/// What the gateway's part of a node works with. All of it outlives that.
struct gateway_part_inputs {
  host::actor_host* host = nullptr;
  const conf::node_config* config = nullptr; // with the node's name
  node_sight* sight = nullptr;
  assembled_node* core = nullptr;
  decltype(control::control_actions::ask_node) ask_node; // empty: the node is in no cluster
};

/// The gateway on the host's trading thread.
class gateway_part {
public:
  /// After the node's processes have ended. It ends that thread.
  virtual ~gateway_part() = default;

  /// From now on clients are served; those that have come wait for it.
  virtual void serve() = 0;
  /// Reads the certificate anew, for clients that connect from now on. The fault names the file. Blocks for it.
  [[nodiscard]] virtual base::result<bool, std::string> read_certificate_again() = 0;

  /// For control_actions::ask_gateway. It may outlive this.
  [[nodiscard]] virtual net::http_handler operator_handler() = 0;
  /// "ws://127.0.0.1:7610".
  [[nodiscard]] virtual const std::string& url() const = 0;
};

/// Listens; the fault says why it cannot.
[[nodiscard]] base::result<std::unique_ptr<gateway_part>, control_failure>
open_gateway(const gateway_part_inputs& inputs);

} // namespace cafnode::node
