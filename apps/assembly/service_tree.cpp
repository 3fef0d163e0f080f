#include "apps/assembly/service_tree.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/mailbox.hpp"
#include "runtime/process/services.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "trading/lease_monitor.hpp"
#include "trading/order_dispatcher.hpp"

#include <atomic>

namespace cafnode::node {

namespace {

using namespace std::chrono_literals;

// Short, since orders wait for these actors, and none of them dials an exchange.
constexpr base::backoff_config service_backoff{10ms, 1s, 50};
constexpr base::backoff_config connection_backoff{100ms, 5s, 50};
constexpr supervision::circuit_config service_circuit{{1s, 5s, 50}, 5s};
constexpr std::size_t service_intensity = 10;
constexpr auto service_stuck_after = 2s; // loss limits and flattens wait for a stalled service to be given up
constexpr auto undo_grace = 1min;        // a push that is under way is taken back first
constexpr std::chrono::milliseconds downtime_max{500}; // well within a cancel-all's patience with another node

/// Starts a child that two checks in a row find down. It runs on the child's supervisor, whose timer keeps it alive.
class downtime_watchdog : public std::enable_shared_from_this<downtime_watchdog> {
public:
  downtime_watchdog(process::process_base& supervisor, std::string id, std::string name)
      : supervisor_{supervisor}, id_{std::move(id)}, name_{std::move(name)} {}

  void check_later(bool was_down = false) {
    timer_ = supervisor_.after(downtime_max / 2, [self = shared_from_this(), was_down] {
      // If the child comes back meanwhile, make-before-break leaves it alone: a second incarnation cannot start.
      if (was_down && self->is_down())
        self->start_child(supervision::replacement::make_before_break);
      else
        self->check_later(self->is_down());
    });
  }

private:
  [[nodiscard]] bool is_down() const { return !process::services_of(supervisor_.system()).names().whereis(name_); }

  void start_child(supervision::replacement how) {
    const auto on_report = [self = shared_from_this(), how](const supervision::management_report& report) {
      const bool restarts_in_group =
          how != supervision::replacement::stop_first && report.code == supervision::answer_code::wrong_strategy;
      if (restarts_in_group && self->is_down())
        self->start_child(supervision::replacement::stop_first);
      else
        self->check_later();
    };
    process::ask(supervisor_, caf::actor{&supervisor_}, 1min, supervision::replace_child{id_, how}, on_report,
                 [self = shared_from_this()](const caf::error&) { self->check_later(); });
  }

  process::process_base& supervisor_;
  std::string id_;
  std::string name_;
  process::timer timer_;
};

/// For a child that loss limits, flattens or other nodes' cancels need: no back-off or open circuit keeps it down for
/// longer than `downtime_max`. It holds `name` while it runs.
supervision::child_spec with_downtime_limit(supervision::child_spec spec, std::string_view name) {
  spec.start = [start = spec.start, id = spec.id, name = std::string{name},
                watched = std::make_shared<std::atomic<caf::actor_id>>()](process::process_base& parent) {
    if (watched->exchange(parent.id()) != parent.id()) // once for each incarnation of the supervisor
      std::make_shared<downtime_watchdog>(parent, id, name)->check_later();
    return start(parent);
  };
  return spec;
}

using worker_factory = std::function<caf::actor(process::process_base& parent, std::string label)>;

supervision::start_failed still_running(const std::string& id) {
  return {process::make_reason(process::reason_code::start_failed,
                               "only one " + id + " may run at a time, and the last has not ended")};
}

/// A worker of which only one incarnation runs at a time, since each takes over state from the last. Others find it
/// under `name`; if that is empty, under its path.
supervision::child_spec sole_worker(const std::string& id, std::string_view name, worker_factory spawn) {
  supervision::child_spec spec;
  spec.id = id;
  spec.start = [id, name = std::string{name},
                spawn = std::move(spawn)](process::process_base& parent) -> supervision::start_outcome {
    const auto path = parent.label() + "/" + id;
    const auto& claimed = name.empty() ? path : name;
    auto& names = process::services_of(parent.system()).names();
    if (names.whereis(claimed))
      return still_running(id);
    const auto child = spawn(parent, path);
    static_cast<void>(names.claim(claimed, child)); // if it has ended already, its supervisor hears of that
    return supervision::started{child};
  };
  return spec;
}

supervision::child_spec dispatcher_of(std::shared_ptr<trading::order_service> orders, std::string_view name) {
  auto spec =
      sole_worker("order_dispatcher", name, [orders = std::move(orders)](process::process_base&, std::string label) {
        return orders->spawn_dispatcher(std::move(label));
      });
  spec.shutdown =
      supervision::infinite_grace{}; // each open request has a deadline, and a node's stop has drain_timeout
  return spec;
}

supervision::child_spec branch_of(supervision::supervisor_plan plan, process::home* home) {
  supervision::child_spec spec;
  spec.id = plan.path.substr(plan.path.rfind('/') + 1);
  spec.type = supervision::child_type::supervisor;
  spec.start = [plan = std::move(plan), home](process::process_base& parent) -> supervision::start_outcome {
    auto& names = process::services_of(parent.system()).names();
    if (names.whereis(plan.path))
      return still_running(plan.path);
    auto outcome = supervision::start_supervisor(parent.system(), home, plan);
    if (const auto* started = std::get_if<supervision::started>(&outcome))
      static_cast<void>(names.claim(plan.path, started->child));
    return outcome;
  };
  return spec;
}

} // namespace

service_tree::service_tree(caf::actor_system& system, std::string_view region,
                           std::shared_ptr<supervision::event_sink> events, std::uint64_t seed)
    : system_{system} {
  plan_.path = control::services_root(region);
  plan_.role = "services";
  plan_.flags.intensity = service_intensity;
  plan_.flags.period = 1min;
  // A service that keeps crashing must not end the node: its inputs are replicated, so all nodes would end together.
  plan_.flags.on_exhausted = supervision::exhausted::open_circuit;
  plan_.flags.circuit = service_circuit;
  plan_.flags.pacing = supervision::restart_pacing{service_backoff};
  plan_.flags.stuck_after = service_stuck_after;
  plan_.events = std::move(events);
  plan_.seed = seed;
}

supervision::supervisor_plan service_tree::plan_below(const std::string& path, std::string role) const {
  return {plan_.path + "/" + path, plan_.flags, {}, plan_.events, plan_.seed, std::move(role)};
}

void service_tree::add(supervision::child_spec child) {
  child.stop_group = ++branches_; // they share the node's time to drain
  if (root_)
    process::tell_anonymous(root_, supervision::start_child{std::move(child)});
  else
    plan_.children.push_back(std::move(child));
}

caf::actor service_tree::add_config(process::home* home, control::config_outside outside, control::config_start start) {
  const std::string id = "config_keeper";
  const auto path = plan_.path + "/" + id;
  config_mailbox_ = process::make_mailbox(system_, {path});
  const auto spawn = [&system = system_, home, path, mailbox = std::weak_ptr{config_mailbox_},
                      outside = std::move(outside), start = std::move(start),
                      saved = std::make_shared<control::config_keeper::state_slot>()] {
    return process::spawn_process<control::config_keeper>(system, process::spawn_options{home, mailbox.lock()}, outside,
                                                          start, path, saved);
  };
  // A node joins its cluster before its trees start, and a rollout may ask at once. The supervisor adopts this one.
  auto first = spawn();
  auto child = sole_worker(
      id, id, [spawn, early = std::make_shared<caf::actor>(first)](process::process_base&, const std::string&) {
        return *early ? std::exchange(*early, nullptr) : spawn();
      });
  child.shutdown = supervision::grace{undo_grace};
  add(std::move(child));
  return first;
}

void service_tree::add_trading(process::home* home, std::shared_ptr<trading::order_service> orders,
                               std::shared_ptr<trading::position_guard> guard,
                               std::shared_ptr<trading::strategy_service> strategies) {
  const auto spawn_guard = [guard = std::move(guard)](process::process_base&, std::string label) {
    return guard->spawn(std::move(label));
  };
  const auto spawn_monitor = [home, strategies = std::move(strategies)](process::process_base& parent,
                                                                        std::string label) {
    return process::spawn_process<trading::lease_monitor>(parent.system(), home, std::move(label), strategies);
  };
  auto plan = plan_below("trading", "trading");
  plan.children.push_back(
      with_downtime_limit(dispatcher_of(std::move(orders), trading::dispatcher_name), trading::dispatcher_name));
  plan.children.push_back(
      with_downtime_limit(sole_worker("position_guard", "position_guard", spawn_guard), "position_guard"));
  plan.children.push_back(sole_worker("lease_monitor", {}, spawn_monitor));
  add(with_downtime_limit(branch_of(plan, nullptr), plan.path));
}

void service_tree::add_gateway(process::home* home, gateway::gateway_service& service,
                               std::shared_ptr<trading::order_service> orders) {
  auto below = plan_below("gateway/connections", "gateway_connections");
  below.flags.pacing = supervision::restart_pacing{connection_backoff};
  below.flags.circuit.open.first = connection_backoff.cap; // an open circuit must not dial more often
  auto plan = plan_below("gateway", "gateway");
  auto& connections = plan.children.emplace_back();
  connections.id = "connections";
  connections.type = supervision::child_type::supervisor;
  connections.start = [&service, below](process::process_base& parent) {
    return service.start_connections(parent, below);
  };
  plan.children.push_back(
      sole_worker("server", {}, std::bind_front(&gateway::gateway_service::spawn_server, &service)));
  plan.children.push_back(dispatcher_of(std::move(orders), {})); // it stops first, so the server passes on its answers
  add(branch_of(std::move(plan), home));
  supervision::child_spec programs;
  programs.id = "programs";
  programs.type = supervision::child_type::supervisor;
  programs.start = [&service, home, plan = plan_below("programs", "programs")](process::process_base& parent) {
    return service.start_programs(parent.system(), home, plan);
  };
  add(std::move(programs));
}

void service_tree::start() {
  const auto outcome = supervision::start_supervisor(system_, nullptr, plan_);
  CAFNODE_INVARIANT(std::holds_alternative<supervision::started>(outcome), "the plan of the services' tree is wrong");
  plan_.children.clear();
  root_ = std::get<supervision::started>(outcome).child;
  // The mailbox ends with the tree, so that no request waits for a restart that will not come.
  root_->attach_functor([mailbox = std::move(config_mailbox_)] { mailbox->close(); });
}

void service_tree::stop() {
  if (const auto root = std::exchange(root_, nullptr))
    process::ask_to_stop(root);
}

} // namespace cafnode::node
