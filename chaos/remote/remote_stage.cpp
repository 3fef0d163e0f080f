#include "chaos/remote/remote_stage.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/remote/cluster_sight.hpp"
#include "chaos/remote/node_injector.hpp"
#include "chaos/remote/node_workload.hpp"
#include "chaos/remote/pool_workload.hpp"
#include "chaos/remote/process_injector.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/stage/machine_time.hpp"
#include "chaos/stage/order_line.hpp"
#include "control/chaos/run_registry.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <thread>
#include <utility>

namespace cafnode::chaos {

namespace {

using std::chrono::microseconds;

constexpr std::int64_t wait_min_us = 2'000;
constexpr std::int64_t wait_max_us = 20'000;
constexpr std::int64_t role_wait_us = 3 * log_second;
constexpr std::int64_t pool_wait_us = 20 * log_second;

/// A pool has connections only once there is a master. If none comes, the check of the steady state says so.
base::result<std::vector<node_snapshot>, stage_failure> survey_launched(const own_house& launcher) {
  const auto& planned = launcher.plan().stage;
  const auto is_complete = [&planned](const node_snapshot& node) {
    return !planned.pool || (!node.pools.empty() && node.pools.front().connections.size() >= planned.connections);
  };
  std::vector<node_snapshot> nodes;
  for (const auto until_us = machine_us() + pool_wait_us; nodes.size() < planned.nodes;) {
    const auto address = launcher.node(nodes.size());
    auto node = read_snapshot(json_caller{address}, false);
    if (!(node && is_complete(node.value())) && machine_us() < until_us)
      std::this_thread::sleep_for(microseconds{wait_max_us});
    else if (node)
      nodes.push_back(std::move(node).value());
    else
      return base::failure{failure_of(node.fault(), address)};
  }
  return nodes;
}

std::map<std::string, api_address> launched_addresses(const own_house* launcher, const remote_options& options) {
  std::map<std::string, api_address> addresses;
  for (std::size_t index = 0; launcher != nullptr && index < options.nodes.size(); ++index)
    addresses[options.nodes[index].node.name] = {launcher->node(index)};
  return addresses;
}

class cluster_stage final : public remote_stage {
public:
  /// `launcher` is null for a cluster that runs already.
  cluster_stage(remote_options options, std::unique_ptr<own_house> launcher)
      : options_{std::move(options)},
        launcher_{std::move(launcher)},
        cluster_{options_.entry, options_.other_exchanges, options_.pool ? options_.pool->name : "",
                 launched_addresses(launcher_.get(), options_)} {}

  ~cluster_stage() override {
    if (launcher_) // their faults end with the processes
      active_.clear();
    launcher_.reset(); // first, so that no thread goes on waiting for a node
    while (!active_.empty())
      static_cast<void>(cluster_stage::heal(active_.rbegin()->first));
  }

  std::optional<stage_failure> set_up() {
    if (auto why = cluster_.acquire(options_.nodes, options_.needed, options_.run.name()))
      return why;
    std::int64_t offset_us = 0;
    if (options_.exchange) {
      const auto connected = exchange_.emplace(*options_.exchange, options_.run.name(), options_.audit_file).connect();
      if (!connected)
        return connected.fault();
      offset_us = connected.value();
    }
    cluster_.follow(options_.nodes, offset_us, options_.wants_metrics);
    const auto prefix = control::order_prefix(options_.run.id);
    connection_faults_.emplace(cluster_, exchange_ ? &*exchange_ : nullptr, options_.strikes_any_order ? "" : prefix,
                               options_.venue);
    if (launcher_)
      set_up_process_faults();
    else if (exchange_ && !is_exchange_of_cluster())
      return stage_failure{
          stage_failure::kind::unreachable,
          fmt::format("no connection of this cluster was found at the simulator {}; nothing was injected and no order "
                      "sent. --exchange takes the one that the nodes are connected to",
                      options_.exchange->where)};
    if (options_.pool)
      pool_.emplace(cluster_, options_.trader, *options_.pool, trades_alone_ ? "" : prefix, options_.seed, market());
    else
      own_.emplace(cluster_, options_.trader, options_.nodes.front(), prefix.substr(0, prefix.size() - 1), market());
    return std::nullopt;
  }

  void use_market_data() override {
    auto target = fmt::format("/api/v1/market/ticker?instrument={}", market().instrument);
    if (options_.pool && !options_.pool->exchange.empty())
      target += "&exchange=" + options_.pool->exchange;
    // A node without a gateway refuses, and has no such actor.
    const auto read = [entry = options_.entry, target] { static_cast<void>(json_caller{entry}.call("GET", target)); };
    read();
    ticker_reader_.emplace(read, std::chrono::seconds{10});
  }

  void report(const run_record& record, bool is_over) override {
    auto summary = run_summary(options_.run, record, is_over);
    summary["via"] = cluster_.entry_name();
    const bool announces = options_.has_workload && !std::exchange(has_reported_, true);
    for (auto* lease : cluster_.leases()) {
      lease->set_report(summary);
      if (announces) // before the first order
        lease->announce_orders();
    }
  }

  [[nodiscard]] std::size_t unanswered() const override { return pool_ ? pool_->unanswered() : own_->unanswered(); }

  [[nodiscard]] hold_state hold() const override {
    for (const auto* lease : cluster_.leases())
      if (const auto state = lease->hold(); state != hold_state::held)
        return state;
    return hold_state::held;
  }

  [[nodiscard]] std::string_view world() const noexcept override { return "processes"; }

  [[nodiscard]] std::int64_t now_us() const override { return cluster_.now_us(); }

  [[nodiscard]] std::optional<std::int64_t> heard_until_us() const override { return cluster_.heard_until_us(); }

  void wait_until(std::int64_t at_us) override {
    const auto until_us = process_faults_ ? std::min(at_us, process_faults_->due_us()) : at_us;
    std::this_thread::sleep_for(microseconds{std::clamp(until_us - now_us(), wait_min_us, wait_max_us)});
    end_timed_faults();
  }

  std::vector<told_event> news() override {
    auto events = cluster_.news();
    for (auto& each : events) {
      if (own_)
        own_->note(each);
      const auto node = std::ranges::find_if(options_.nodes,
                                             [&each](const node_snapshot& one) { return one.node.name == each.node; });
      if (!options_.nodes.front().members.empty())
        place_event(each, node->node.region);
    }
    return events;
  }

  sight look() override {
    const auto snapshots = cluster_.snapshots();
    auto seen = cluster_sight(snapshots);
    seen.read_us = now_us();
    seen.faults += exchange_ ? exchange_->active_faults() : 0;
    if (pool_)
      seen.orders_in_doubt += pool_->waiting();
    else
      own_->look(snapshots.front(), seen.members);
    return seen;
  }

  base::result<begun_fault, std::string> begin(const fault_order& order) override {
    if (const auto wrong = why_not(order))
      return base::failure{*wrong};
    const auto at = find_fault_kind(order.type)->at;
    end_timed_faults(); // a step may follow the end of a fault at once
    if (launcher_ && (at == aim::node || at == aim::link) && names_a_role(order.target))
      return begin_at_role(order);
    auto done = inject(order, at);
    if (done.hits.empty())
      return base::failure{done.refusal.empty() ? fmt::format("nothing that answers is meant by '{}' now", order.target)
                                                : done.refusal};
    const begun_fault begun{done.undo.empty() ? 0 : ++last_id_, done.at_us.value_or(now_us()), done.hits};
    const auto until_us = begun.at_us + microseconds{order.lasts}.count();
    if (own_ && at != aim::exchange)
      own_->note(trouble{begun.at_us, until_us, order.type, std::string{split_target(order.target).rest}});
    if (begun.id != 0)
      active_[begun.id] = {std::move(done), order.lasts.count() > 0 ? until_us : INT64_MAX};
    return begun;
  }

  std::string heal(std::uint64_t fault) override {
    const auto found = active_.extract(fault);
    return found ? undo(found.mapped().what) : std::string{};
  }

  void ask(std::size_t index, const user_operation& wanted) override {
    if (own_)
      return own_->ask(index, wanted);
    auto passive = wanted; // a taker would trade against the orders of others, and leave a position behind
    if (!trades_alone_ && index >= options_.listed_operations)
      passive.ticks_away = std::abs(wanted.ticks_away);
    pool_->ask(passive);
  }

  testimony told() override { return own_->told(); }

  std::optional<pool_testimony> told_of_pool() override { return pool_ ? std::optional{pool_->told()} : std::nullopt; }

  std::string audit() override { return exchange_ ? exchange_->audit() : std::string{}; }

  void drop_other_orders(exchange_story& exchange) const override {
    if (!trades_alone_)
      keep_own_orders(exchange, pool_->marks());
  }

  std::vector<proxy_status> proxies() override {
    return launcher_ ? launcher_->proxy_states() : std::vector<proxy_status>{};
  }

  std::vector<std::string> leave(std::chrono::milliseconds patience) override {
    if (launcher_)
      return {};
    return pool_ ? pool_->cancel_all(patience) : own_->cancel_all(patience);
  }

private:
  struct active_fault {
    injected_fault what;
    std::int64_t until_us = 0;
  };

  void set_up_process_faults() {
    constexpr std::size_t first_probe = 1'000'000'000; // no operation of a workload has such a number
    connection_faults_->use_plan(launcher_->plan().stage, [this, next = first_probe](std::size_t connection) mutable {
      if (own_)
        own_->ask(next++, probe_order(connection));
    });
    process_faults_.emplace(*launcher_, cluster_, *connection_faults_, [this](trouble ended) {
      if (own_)
        own_->note(std::move(ended));
    });
  }

  injected_fault inject(const fault_order& order, aim at) {
    if (process_faults_ && process_injector::handles(order))
      return process_faults_->inject(order, last_id_);
    return at == aim::connection || at == aim::exchange ? connection_faults_->inject(order)
                                                        : node_faults_.inject(order);
  }

  /// On a busy machine the master's lease lapses for moments, so the role is waited for.
  base::result<begun_fault, std::string> begin_at_role(fault_order order) {
    for (const auto until_us = now_us() + role_wait_us; now_us() < until_us; wait_until(until_us))
      if (const auto holders = cluster_.select(order.target); !holders.empty()) {
        order.target = holders.front();
        return begin(order);
      }
    return base::failure{order.target == "home" ? std::string{"no node has the home of a direct pool"}
                                                : fmt::format("no node has become {} within 3 s", order.target)};
  }

  /// Orders go to the cluster's exchange, which may be a real one: they need proof that it is this simulator.
  bool is_exchange_of_cluster() {
    if (options_.has_workload)
      return !exchange_->lines().all().empty() && connection_faults_->finds_a_link(workload_connections());
    const auto seen = cluster_sight(options_.nodes);
    return std::ranges::count(seen.connections, "live", &seen_connection::phase) == 0 ||
           !exchange_->lines().all().empty();
  }

  [[nodiscard]] std::set<std::string> workload_connections() const {
    std::set<std::string> names;
    if (options_.pool)
      for (const auto& each : options_.pool->connections)
        names.insert(each.name);
    return names;
  }

  /// The first of the venue's markets that has a connection at the simulator.
  [[nodiscard]] simulated_market market() const {
    const auto markets = simulated(options_.venue).markets;
    const auto lines = exchange_ && !launcher_ ? exchange_->lines().all() : std::vector<exchange_lines::line>{};
    for (const auto& each : markets)
      for (const auto& line : lines)
        if (std::ranges::count(line.channels, each.channel) != 0)
          return each;
    return markets.front();
  }

  /// What failed stays in `fault`, to be tried again.
  static std::string undo(injected_fault& fault) {
    std::string trouble;
    std::erase_if(fault.undo, [&trouble](const auto& step) {
      const auto why = step();
      trouble = why.empty() ? trouble : why;
      return why.empty();
    });
    return trouble;
  }

  void end_timed_faults() {
    if (process_faults_)
      process_faults_->tick();
    for (auto next = active_.begin(); next != active_.end();) {
      auto& [what, until_us] = next->second;
      const bool is_due = now_us() >= until_us;
      const bool is_over = is_due && (!what.runner_ends_it || undo(what).empty());
      if (is_due)
        until_us = now_us() + log_second;
      next = is_over ? active_.erase(next) : std::next(next);
    }
  }

  const remote_options options_;
  std::unique_ptr<own_house> launcher_;
  const bool trades_alone_ = launcher_ && !launcher_->plan().stage.has_program;
  remote_cluster cluster_;
  std::optional<remote_exchange> exchange_;
  node_injector node_faults_{cluster_, options_.run.id};
  std::optional<connection_injector> connection_faults_;
  std::optional<process_injector> process_faults_; // with a launcher
  std::optional<pool_workload> pool_;
  std::optional<node_workload> own_; // in its place
  std::map<std::uint64_t, active_fault> active_;
  std::uint64_t last_id_ = 0;
  bool has_reported_ = false;
  std::optional<life_sign> ticker_reader_;
};

base::result<std::unique_ptr<remote_stage>, stage_failure> open_stage(remote_options options,
                                                                      std::unique_ptr<own_house> launcher) {
  auto made = std::make_unique<cluster_stage>(std::move(options), std::move(launcher));
  if (auto why = made->set_up())
    return base::failure{std::move(*why)};
  return std::unique_ptr<remote_stage>{std::move(made)};
}

} // namespace

base::result<std::unique_ptr<remote_stage>, stage_failure> remote_stage::open(remote_options options) {
  return open_stage(std::move(options), nullptr);
}

base::result<std::unique_ptr<remote_stage>, stage_failure> remote_stage::launch(const house_plan& plan,
                                                                                run_identity run, bool wants_metrics) {
  auto started = own_house::open(plan);
  if (!started)
    return base::failure{stage_failure{stage_failure::kind::broken, started.fault()}};
  auto launcher = std::make_unique<own_house>(std::move(started).value());
  auto nodes = survey_launched(*launcher);
  if (!nodes)
    return base::failure{nodes.fault()};
  remote_options options;
  options.run = std::move(run);
  options.entry = options.trader = {launcher->node(0)};
  options.exchange = api_address{launcher->exchange()};
  options.audit_file = launcher->audit_file();
  options.nodes = std::move(nodes).value();
  for (const auto& each : options.nodes)
    options.needed.insert(each.node.name);
  if (plan.stage.pool) {
    auto& pool = options.pool.emplace();
    pool.name = pool_name;
    pool.rules = *plan.stage.pool; // a node does not show all of them
    pool.connections.resize(plan.stage.connections);
  }
  options.seed = plan.seed;
  options.wants_metrics = wants_metrics;
  options.strikes_any_order = true;
  options.venue = plan.stage.venue;
  return open_stage(std::move(options), std::move(launcher));
}

} // namespace cafnode::chaos
