#include "control/service/node_assembly.hpp"

#include "actors/session/wanted.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/supervisor.hpp"

namespace cafnode::control {

assembled_node::assembled_node(caf::actor_system& system, node_parts parts) : system_{system} {
  const auto board = parts.sessions.board;
  const auto& config = parts.start.read.config;
  sessions_ = std::make_shared<session::depot>(std::move(parts.sessions));
  sessions_->want(session::wanted_of(config), 1);
  orders_ = std::make_shared<order_service>(
      system, service_inputs{config.name, board, std::move(parts.pools), std::move(parts.nodes)});
  parts.config.depot = sessions_;
  parts.config.board = board;
  config_ =
      process::spawn_process<config_keeper>(system, parts.config_home, std::move(parts.config), std::move(parts.start));
}

caf::actor assembled_node::start() {
  const auto outcome = supervision::start_supervisor(system_, nullptr, sessions_->root_plan());
  const auto* started = std::get_if<supervision::started>(&outcome);
  return started != nullptr ? started->child : caf::actor{};
}

void assembled_node::stop() {
  if (const auto config = std::exchange(config_, nullptr))
    process::ask_to_stop(config);
  orders_->close();
}

} // namespace cafnode::control
