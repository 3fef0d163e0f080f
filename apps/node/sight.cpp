#include "apps/node/sight.hpp"

#include "actors/egress/board.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/risk/risk_board.hpp"
#include "apps/node/alert_sink.hpp"
#include "apps/node/machine_watch.hpp"
#include "control/cluster/cluster_metrics.hpp"
#include "control/egress/egress_metrics.hpp"
#include "control/failovers/failover_board.hpp"
#include "control/pools/pool_metrics.hpp"
#include "control/readiness.hpp"
#include "control/telemetry/board_metrics.hpp"
#include "control/telemetry/tree_metrics.hpp"
#include "runtime/net/dial_service.hpp"
#include "runtime/observe/metric_names.hpp"
#include "runtime/observe/process_metrics.hpp"
#include "web/embedded_page.hpp"

#include <unistd.h>

namespace cafnode::node {

namespace {

void add_metrics(observe::registry& metrics, const std::shared_ptr<session::board>& board,
                 const std::shared_ptr<control::tree_view>& tree, const base::clock_source& clock,
                 const conf::node_config& config) {
  control::add_board_metrics(metrics, board, clock, config);
  control::add_tree_metrics(metrics, tree);
  observe::add_process_metrics(metrics);
  metrics.gauge_of(observe::metric::build_info, {CAFNODE_VERSION}).set(1);
  metrics.add_reading(observe::metric::log_dropped, {"queue_full"},
                      [] { return static_cast<double>(observe::log_lines_dropped()); });
  metrics.add_reading(observe::metric::log_dropped, {"unwritten"},
                      [] { return static_cast<double>(observe::log_lines_unwritten()); });
  metrics.gauge_of(observe::metric::config_applied).set(static_cast<double>(base::to_unix_ms(clock.now().wall)) / 1000);
  metrics.counter_of(observe::metric::config_rejects);
}

} // namespace

node_sight::node_sight(const conf::node_config& config, const base::clock_source& clock)
    : stage{std::make_shared<control::node_stage_cell>(control::node_stage::starting)},
      board{std::make_shared<session::board>()},
      tree{std::make_shared<control::tree_view>()} {
  views.facts = {config.name, config.region, CAFNODE_VERSION, ::getpid(), clock.now()};
  views.stage = stage;
  views.clock = std::shared_ptr<const base::clock_source>{std::shared_ptr<void>{}, &clock};
  views.board = board;
  views.tree = tree;
  views.risk = risk = std::make_shared<risk::risk_board>();
  views.egress = egress = std::make_shared<egress::board>(clock, config.name);
  control::add_egress_metrics(metrics, egress);
  views.events = std::make_shared<observe::event_log>(observe::event_log_config{});
  views.metrics_text = [this] { return metrics.render(); };
  views.dashboard = std::make_shared<control::dashboard_inputs>();
  views.dashboard->sites.use(config);
  views.dashboard->page = web::embedded_page();
  views.dashboard->measure = [machine = machine_watch{""}]() mutable { return machine.look(); };
  told = std::make_shared<control::telemetry>(tree, views.events, metrics);
  told->count_alarms_in(views.alarms);
  add_metrics(metrics, board, tree, clock, config);
  metrics.add_reading(observe::metric::ready, {},
                      [this] { return control::readiness_of(views).is_ready() ? 1.0 : 0.0; });
  metrics.add_reading(observe::metric::events_lost, {},
                      [events = views.events] { return static_cast<double>(events->lost_by_subscribers()); });
  metrics.add_reading(observe::metric::halts, {},
                      [from = risk] { return static_cast<double>(from->rules()->halts().size()); });
  metrics.add_reading(observe::metric::positions_restricted, {}, [from = risk] {
    return static_cast<double>(cafnode::risk::restrictions(*from->rules()).size());
  });
  metrics.add_reading(observe::metric::strategy_leases, {},
                      [from = risk] { return static_cast<double>(from->rules()->leases().size()); });
}

void node_sight::look_at(std::shared_ptr<faults::fault_desk> desk) {
  metrics.gauge_of(observe::metric::chaos_allowed).set(desk ? 1 : 0);
  metrics.add_reading(observe::metric::chaos_active_faults, {},
                      [desk] { return desk ? static_cast<double>(desk->count()) : 0.0; });
  views.chaos = std::move(desk);
}

void node_sight::look_at(const std::shared_ptr<const orders::order_records>& records) {
  metrics.add_reading(observe::metric::journal_ready, {}, [known = std::weak_ptr{records}] {
    const auto still = known.lock();
    return still && still->trouble().empty() ? 1.0 : 0.0;
  });
}

void node_sight::look_at(const std::shared_ptr<const cluster::cluster_board>& nodes,
                         const std::shared_ptr<const cluster::master_board>& master) {
  views.master = master;
  views.cluster = nodes;
  views.failovers = std::make_shared<control::failover_board>(views.facts.name);
  views.pools = pools = std::make_shared<pool::pool_board>();
  views.metrics_text = [this, nodes, master, render = std::move(views.metrics_text)] {
    control::renew_cluster_metrics(metrics, *nodes);
    control::renew_master_metrics(metrics, *master);
    control::renew_pool_metrics(metrics, views);
    return render();
  };
}

void node_sight::look_at(host::io_engine& engine) {
  std::vector<std::shared_ptr<const net::gate_figures>> gates;
  for (std::size_t index = 0; index < engine.size(); ++index)
    gates.push_back(net::dial_service::of(engine.unit(index).context()).gate->figures());
  const auto add = [&](const char* state, std::atomic<std::uint32_t> net::gate_figures::*member) {
    metrics.add_reading(observe::metric::handshakes, {state}, [gates, member] {
      double sum = 0;
      for (const auto& each : gates)
        sum += (*each.*member).load(std::memory_order_relaxed);
      return sum;
    });
  };
  add("under_way", &net::gate_figures::under_way);
  add("waiting", &net::gate_figures::waiting);
  metrics.add_reading(observe::metric::longest_step, {}, [meter = engine.trading_thread().measure_cycles()] {
    return std::chrono::duration<double>{meter->longest(base::clock::now())}.count();
  });
}

void node_sight::look_at(const process::services& services) {
  views.dead_letters = [&services] { return services.dead_letters_by_kind(); };
  for (std::size_t place = 0; place < process::dead_letter_kinds; ++place) {
    const auto kind = static_cast<process::dead_letter_kind>(place);
    metrics.add_reading(observe::metric::dead_letters, {std::string{process::to_string(kind)}}, [&services, place] {
      return static_cast<double>(services.dead_letters_by_kind().counts[place]);
    });
  }
}

void node_sight::open_alerts(const conf::node_config& config) {
  alerts = std::make_shared<alert_sink>(config.alerts, [this, node = config.name](observe::event happened) {
    happened.at = views.clock->now();
    happened.subject = node;
    told->publish_beside_log(std::move(happened));
  });
  told->send_alerts_to([sink = std::weak_ptr{alerts}, node = config.name](observe::event happened) {
    happened.fields.push_back(observe::kv("told_by", node));
    if (const auto open = sink.lock())
      open->raise(happened);
  });
}

} // namespace cafnode::node
