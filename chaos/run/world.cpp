#include "chaos/run/world.hpp"

#include "chaos/etcd/virtual_etcd.hpp"
#include "chaos/network/virtual_network.hpp"
#include "chaos/plan/run_plan.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/proxies/proxy_network.hpp"
#include "chaos/run/node_text.hpp"
#include "runtime/base/invariant.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

// A market of makers that nobody looks at was a third of a life's processor time.
constexpr int market_levels = 4;
constexpr std::int64_t market_tick_ms = 200;

computer_traits traits_of(const node_plan& plan) {
  return {{plan.drift_ppm, plan.ahead}, plan.seed, plan.order, plan.messages_per_turn, plan.orders_remembered};
}

base::moment beginning_of(const world_plan& plan) {
  return {world::beginning.steady, world::beginning.wall + plan.time_of_day};
}

} // namespace

sim::virtual_options exchange_options_of(const world_plan& plan) {
  sim::virtual_options options;
  options.start = beginning_of(plan);
  options.front.seed = plan.exchange_seed;
  options.travel = {plan.travel_least, plan.travel_most};
  options.front.settings = boost::json::parse(plan.exchange_settings).as_object();
  const auto limits = boost::json::parse(simulated(plan.venue).limit_settings(plan));
  for (const auto& [name, value] : limits.as_object())
    options.front.settings.emplace(name, value);          // a script's own limits stand, as on real processes
  options.front.logs_requests = plan.cluster.has_value(); // for the rules on leases
  options.venue = conf::word_of(plan.venue);
  options.own.levels = plan.has_makers ? market_levels : 0;
  options.own.market_tick_ms = market_tick_ms;
  options.own.closed_orders_max = plan.exchange_remembers;
  options.own.labels_max = plan.exchange_remembers;
  options.own.trades_max = plan.exchange_remembers;
  options.own.crossing_edit_fails = plan.exchange_seed % 2 == 0;
  options.own.self_trades = static_cast<sim::self_trade_mode>(plan.self_trades);
  return options;
}

world::world(const world_plan& plan, const world_plan* hedge_target)
    : plan_{plan},
      time_{beginning_of(plan), {plan.order, plan.order_seed}},
      exchange_{exchange_options_of(plan)},
      exchange_in_time_{exchange_} {
  time_.add(exchange_in_time_);
  if (hedge_target != nullptr) {
    second_ = std::make_unique<sim::virtual_exchange>(exchange_options_of(*hedge_target));
    second_in_time_ = std::make_unique<exchange_party>(*second_);
    time_.add(*second_in_time_);
  }
  const auto& cluster = plan_.cluster;
  if (cluster)
    network_ = std::make_unique<virtual_network>(
        node_names(plan_), way_map{node_regions(plan_), cluster->apart, cluster->seed}, time_.agenda());
  if (cluster && cluster->is_on_etcd)
    etcd_ = std::make_unique<virtual_etcd>(time_.agenda(), cluster->seed);
  if (plan_.proxies)
    proxies_ = std::make_unique<proxy_network>(*plan_.proxies, exchange_, time_.agenda(), plan_.venue);
  for (const auto& node : plan_.nodes) {
    auto traits = traits_of(node);
    if (cluster)
      traits.cluster = {network_.get(), computers_.size(), cluster->is_punctual, cluster->writes_letters};
    traits.cluster.etcd = etcd_.get();
    traits.cluster.log_scale = plan_.pool ? plan_.pool->log_scale : 1;
    computers_.push_back(std::make_unique<computer>(node_config_of(plan_, node), traits, exchange_, time_.agenda()));
    time_.add(*computers_.back());
    computers_.back()->weather().proxies = proxies_.get();
    if (second_)
      computers_.back()->weather().exchanges.emplace(target_port, second_.get());
    computers_.back()->start();
  }
}

/// A message that is still on its way can hold a node's journal, which must close before that node's disk goes.
world::~world() {
  for (const auto& each : computers_)
    each->kill();
  time_.agenda().drop_tasks();
}

computer* world::find_node(std::string_view name) {
  const auto found = std::ranges::find(computers_, name, [](const auto& each) { return each->name(); });
  return found == computers_.end() ? nullptr : found->get();
}

computer* world::find_connection(std::string_view name) {
  for (std::size_t i = 0; i < plan_.nodes.size(); ++i)
    if (std::ranges::find(plan_.nodes[i].connections, name, &connection_plan::name) != plan_.nodes[i].connections.end())
      return computers_[i].get();
  return nullptr;
}

void world::trace_http(std::multimap<std::int64_t, std::string>& lines) {
  for (const auto& each : computers_)
    each->weather().on_http = [this, &lines](const std::string& text) { lines.emplace(age_us(), text); };
}

std::int64_t world::age_us() const {
  return std::chrono::duration_cast<std::chrono::microseconds>(time_.now() - beginning.steady).count();
}

} // namespace cafnode::chaos
