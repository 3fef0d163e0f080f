#include "control/service/node_assembly.hpp"

#include "actors/egress/board.hpp"
#include "actors/session/wanted.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/supervisor.hpp"

namespace cafnode::control {

assembled_node::assembled_node(caf::actor_system& system, node_parts parts) : system_{system} {
  const auto board = parts.sessions.board;
  const auto& config = parts.start.read.config;
  if (!parts.sessions.risk)
    parts.sessions.risk = std::make_shared<risk::risk_board>();
  const auto risk = parts.sessions.risk;
  parts.config.pools = parts.pools;
  const auto& clock = *parts.sessions.clock;
  const auto own = std::make_shared<own_rules>(own_rules_inputs{
      config.name, &clock, board, risk, parts.sessions.records, parts.pools != nullptr, std::move(parts.tell)});
  if (parts.pools)
    risk->on_change("own connections", [known = std::weak_ptr{own}] {
      if (const auto rules = known.lock())
        rules->follow();
    });
  if (!parts.sessions.egress)
    parts.sessions.egress = std::make_shared<egress::board>(clock, config.name);
  sessions_ = std::make_shared<session::depot>(parts.sessions);
  egress_ = std::make_shared<egress_part>(system,
                                          egress_part_inputs{parts.sessions, sessions_, parts.pools, parts.config_home,
                                                             config.name, std::move(parts.tell_egress)},
                                          config);
  parts.config.want_egress = std::bind_front(&egress_part::want, egress_);
  parts.config.egress_trouble = std::bind_front(&egress_part::why_unwell, egress_);
  sessions_->want(session::wanted_of(config), 1);
  orders_ =
      std::make_shared<order_service>(system, service_inputs{config.name, board, parts.pools, std::move(parts.nodes)});
  strategies_ = std::make_shared<strategy_service>(own, orders_, risk, std::move(parts.pools), clock);
  parts.config.depot = sessions_;
  parts.config.board = board;
  config_ =
      process::spawn_process<config_keeper>(system, parts.config_home, std::move(parts.config), std::move(parts.start));
}

caf::actor assembled_node::start() {
  egress_->start();
  const auto outcome = supervision::start_supervisor(system_, nullptr, sessions_->root_plan());
  const auto* started = std::get_if<supervision::started>(&outcome);
  return started != nullptr ? started->child : caf::actor{};
}

void assembled_node::stop() {
  if (const auto config = std::exchange(config_, nullptr))
    process::ask_to_stop(config);
  egress_->stop();
  orders_->close();
}

} // namespace cafnode::control
