#include "apps/assembly/node_assembly.hpp"

#include "actors/egress/board.hpp"
#include "actors/pool/pool_progress.hpp"
#include "actors/session/wanted.hpp"
#include "apps/assembly/cluster_events.hpp"
#include "apps/assembly/gateway_parts.hpp"
#include "apps/assembly/service_tree.hpp"
#include "control/cluster/log_settings.hpp"
#include "control/failovers/failover_recorder.hpp"
#include "control/push/tuning_plan.hpp"
#include "control/rollout/service.hpp"
#include "gateway/gateway_context.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/agent_tree.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "trading/account_service.hpp"
#include "trading/pools/pool_tree.hpp"

namespace cafnode::node {

namespace {

session::depot_inputs completed(session::depot_inputs given, const conf::node_config& config,
                                const cluster_boards& boards) {
  if (!given.risk)
    given.risk = std::make_shared<risk::risk_board>();
  if (!given.egress)
    given.egress = std::make_shared<egress::board>(*given.clock, config.name);
  given.master = {nullptr, config.cluster.order_way};
  if (boards.master && config.cluster.orders_need_lease)
    given.master.lease = {boards.master, &boards.master->lease};
  return given;
}

std::vector<std::string> others_heard(const cluster::cluster_board& nodes) {
  std::vector<std::string> heard;
  const auto view = nodes.latest();
  for (const auto& each : view->rows)
    if (!each.is_self && cluster::is_heard(each.state))
      heard.push_back(each.about.node);
  return heard;
}

/// What the log, the pools and the rollouts of one node are made from.
struct cluster_wiring {
  const conf::node_config& config;
  const cluster_boards& boards;
  const cluster_parts& parts;
  cluster_events events;

  [[nodiscard]] cluster::log_inputs log() const {
    cluster::log_inputs inputs;
    inputs.who = control::participant_of(config, parts.cluster_name, parts.log_seed);
    inputs.is_preferred = config.cluster.preferred;
    inputs.nodes = boards.nodes;
    inputs.board = boards.master;
    inputs.on_change = std::bind_front(&cluster_events::on_role, events);
    inputs.on_alarm = std::bind_front(&cluster_events::on_log_alarm, events);
    inputs.on_failure = std::bind_front(&cluster_events::on_log_failure, events);
    return inputs;
  }

  [[nodiscard]] supervision::child_spec pools(const cluster_ports& ports, std::vector<pool::pool_offer> offers,
                                              session::depot_inputs depot) const {
    auto notes = std::exchange(depot.records, nullptr); // the log has their orders
    depot.master.lease = nullptr;                       // any node may trade for a pool
    depot.listings = std::make_shared<session::listing_states>();
    const auto& address = parts.agent.self.address;
    pool::pool_inputs inputs{config.name,
                             config.region,
                             address.substr(0, address.rfind(':')),
                             parts.cores,
                             parts.pool_seed,
                             std::move(offers),
                             std::move(depot),
                             parts.lease_clock,
                             ports.log,
                             boards.nodes,
                             boards.master,
                             boards.pools,
                             std::bind_front(&cluster_events::on_pool, events)};
    inputs.notes = std::move(notes);
    if (parts.checkpoints) {
      inputs.checkpoint_entries = parts.checkpoints->entries;
      inputs.piece_bytes = parts.checkpoints->piece_bytes;
    }
    return pool::pools_child(*ports.links_home, std::move(inputs));
  }

  [[nodiscard]] supervision::child_spec rollouts(cluster::cluster_log& log, process::home& home,
                                                 const caf::actor& local_config,
                                                 const base::clock_source& clock) const {
    control::rollout::inputs given;
    given.node = config.name;
    given.region = config.region;
    given.life_id = parts.agent.self.life.id;
    given.nodes = boards.nodes;
    given.master = boards.master;
    given.status = parts.rollout->status;
    given.ask_log = std::bind_front(&cluster::cluster_log::ask, &log);
    given.watch_log = std::bind_front(&cluster::cluster_log::watch, &log);
    given.local_config = [local_config] { return local_config; };
    given.read_file = parts.rollout->read_file;
    given.save = parts.rollout->save;
    given.pool_trouble = [board = boards.pools, &clock] { return pool::why_unsettled(*board, clock.now().steady); };
    given.changed_pool_trouble = [board = boards.pools, &clock] {
      return pool::why_unsettled(*board, clock.now().steady, pool::which_pools::changed);
    };
    given.publish = std::bind_front(&cluster_events::on_rollout, events);
    supervision::child_spec child;
    child.id = "config";
    child.start = [&home, given](process::process_base& parent) -> supervision::start_outcome {
      auto made = process::try_spawn_process<control::rollout::service>(parent.system(), &home, given);
      if (!made)
        return supervision::start_failed{made.fault()};
      return supervision::started{made.value()};
    };
    return child;
  }
};

} // namespace

assembled_node::assembled_node(caf::actor_system& system, node_parts parts)
    : system_{system},
      first_config_{parts.start.read.config},
      depot_{completed(std::move(parts.sessions), first_config_, parts.boards)},
      aside_{parts.aside},
      metrics_{parts.metrics},
      boards_{std::move(parts.boards)} {
  const auto& name = first_config_.name;
  if (!CAFNODE_MUTANT(stall_ignored))
    process::services_of(system).use_progress_within(progress_within);
  parts.config.tunings = depot_.events ? depot_.events->tunings() : nullptr;
  if (parts.config.tunings) // before any supervisor starts
    parts.config.tunings->set_rules(control::tuning_rules_of(first_config_));
  const auto own = orders::on_trading_thread([&] {
    return std::make_shared<trading::own_rules>(trading::own_rules_inputs{
        name, depot_.clock, depot_.board, depot_.risk, depot_.records, boards_.pools != nullptr, parts.tell});
  });
  if (boards_.pools)
    depot_.risk->on_change("own connections", [known = std::weak_ptr{own}] {
      if (const auto rules = known.lock())
        rules->follow();
    });
  sessions_ = std::make_shared<session::depot>(depot_);
  egress_ = std::make_shared<egress_part>(
      system, egress_part_inputs{depot_, sessions_, boards_.pools, aside_, name, std::move(parts.tell_egress)},
      first_config_);
  sessions_->want(session::wanted_of(first_config_), 1);
  orders_ = std::make_shared<trading::order_service>(system, trading::service_inputs{name, depot_.board, boards_.pools,
                                                                                     boards_.nodes, parts.trading,
                                                                                     metrics_, depot_.records});
  strategies_ = std::make_shared<trading::strategy_service>(own, orders_, depot_.risk, boards_.pools, *depot_.clock);
  const auto accounts = std::make_shared<trading::account_service>(trading::account_inputs{
      name, depot_.clock, depot_.risk, depot_.board, sessions_, strategies_, boards_.pools, depot_.records});
  guard_ = std::make_shared<trading::position_guard>(
      system,
      trading::guard_inputs{name, boards_.pools != nullptr, accounts, orders_, strategies_, std::move(parts.tell),
                            depot_.board, depot_.clock, boards_.nodes, boards_.master, depot_.records, boards_.pools});
  depot_.risk->accounts().set_source([known = std::weak_ptr{accounts}](const risk::account_query& query) {
    const auto service = known.lock();
    return service ? service->view(query) : risk::account_view{};
  });
  depot_.risk->on_change("position guard", [known = std::weak_ptr{guard_}] {
    if (const auto guard = known.lock())
      guard->follow();
  });
  parts.config.want_egress = std::bind_front(&egress_part::want, egress_);
  parts.config.egress_trouble = std::bind_front(&egress_part::why_unwell, egress_);
  parts.config.pools = boards_.pools;
  parts.config.depot = sessions_;
  parts.config.board = depot_.board;
  services_ = std::make_unique<service_tree>(system, first_config_.region, depot_.events, depot_.seed);
  config_ = services_->add_config(aside_, std::move(parts.config), std::move(parts.start));
  services_->add_trading(parts.trading, orders_, guard_, strategies_);
}

assembled_node::~assembled_node() = default;

gateway::gateway_service& assembled_node::open_gateway(gateway_parts parts) {
  const auto& config = first_config_;
  // With a dispatcher of its own, the gateway's orders do not wait for a restart of the other one.
  gateway_orders_ = std::make_shared<trading::order_service>(
      system_, trading::service_inputs{config.name, depot_.board, boards_.pools, boards_.nodes, parts.home, metrics_,
                                       depot_.records});
  gateway::gateway_inputs inputs{config.name,
                                 std::move(parts.version),
                                 config.gateway,
                                 std::move(parts.loop),
                                 {depot_.clock, sessions_, depot_.board, boards_.pools, config.exchanges},
                                 gateway_orders_,
                                 strategies_};
  inputs.ask_node = std::move(parts.ask_node);
  inputs.proxies = depot_.egress;
  inputs.is_node_ready = std::move(parts.is_node_ready);
  inputs.is_full = std::move(parts.is_full);
  inputs.publish = std::move(parts.publish);
  inputs.history = std::move(parts.history);
  if (boards_.nodes)
    inputs.other_nodes = [nodes = boards_.nodes] { return others_heard(*nodes); };
  run_on_gateway_ = std::move(parts.run_and_wait);
  gateway_ = std::make_shared<gateway::gateway_service>(std::move(inputs));
  services_->add_gateway(parts.home, *gateway_, gateway_orders_);
  return *gateway_;
}

void assembled_node::close_gateway() {
  gateway_.reset();
  gateway_orders_.reset();
  run_on_gateway_ = {};
}

base::result<cluster::cluster_log*, join_fault> assembled_node::join(cluster_parts parts) {
  const cluster_wiring wiring{first_config_, boards_, parts, {*depot_.clock, parts}};
  const auto opened = parts.open(wiring.log());
  if (!opened)
    return base::failure{opened.fault()};
  const auto& ports = opened.value();
  auto agent = parts.agent;
  agent.links = ports.links;
  agent.beats = ports.beats;
  agent.log = ports.log;
  agent.board = boards_.nodes;
  agent.on_change = std::bind_front(&cluster_events::on_member, wiring.events);
  agent.exchange_time = [risk = depot_.risk, clock = depot_.clock] {
    return risk->accounts().time()->first_hand_ms(clock->now());
  };
  agent.on_exchange_time = [risk = depot_.risk, clock = depot_.clock](const std::string& node,
                                                                      std::int64_t exchange_ms) {
    risk->accounts().time()->hear_node(node, exchange_ms, clock->now());
  };
  if (parts.runs_pools) {
    auto offers = pool::offers_of(first_config_);
    if (!offers)
      return base::failure{join_fault{true, offers.fault()}};
    agent.tenants.push_back(wiring.pools(ports, std::move(offers).value(), depot_));
  }
  if (parts.rollout)
    agent.tenants.push_back(wiring.rollouts(*ports.log, *aside_, config_, *depot_.clock));
  if (parts.failovers)
    agent.tenants.push_back(control::failover_recorder_child(
        *aside_, {parts.failovers, boards_.pools, std::bind_front(&cluster::cluster_log::ask, ports.log),
                  std::bind_front(&cluster::cluster_log::watch, ports.log)}));
  cluster_root_ = cluster::start_agent(system_, *aside_, *ports.log_home, std::move(agent), parts.tree_events);
  egress_->use_log(*ports.log, boards_.nodes); // nodes that share proxies divide their budgets there
  return ports.log;
}

void assembled_node::leave() {
  if (const auto root = std::exchange(cluster_root_, nullptr))
    process::ask_to_stop(root);
}

bool assembled_node::is_root(std::string_view label, std::string_view region) {
  return label == region || label == cluster::agent_root || egress_part::is_root(label) ||
         label == control::services_root(region);
}

caf::actor assembled_node::start() {
  egress_->start();
  const auto outcome = supervision::start_supervisor(system_, nullptr, sessions_->root_plan());
  const auto* started = std::get_if<supervision::started>(&outcome);
  if (started == nullptr)
    return {};
  services_->start();
  return started->child;
}

void assembled_node::end_strategies() {
  if (boards_.pools)
    return depot_.risk->is_stopping().store(true);
  if (gateway_)
    run_on_gateway_([this] { gateway_->drain(); });
  strategies_->end_own_leases();
}

bool assembled_node::is_flattening() const {
  const auto rules = depot_.risk->rules();
  return !boards_.pools && std::ranges::any_of(rules->standing_targets(),
                                               [](const auto& target) { return !target.second->is_overdue(); });
}

void assembled_node::stop() {
  if (gateway_) {
    run_on_gateway_([this] { gateway_->drain(); }); // so that no request comes after the service has closed
    gateway_orders_->close();
  }
  orders_->close();
  config_ = nullptr;
  services_->stop(); // a flatten goes on at another node, or after the restart
  strategies_->end_own_leases();
  // Pools still meet bans and refusals while they hand over, and their next owners learn those through the log.
  if (cluster_root_)
    cluster_root_->attach_functor([egress = std::weak_ptr{egress_}] {
      if (const auto part = egress.lock())
        part->stop();
    });
  else
    egress_->stop();
  leave();
}

} // namespace cafnode::node
