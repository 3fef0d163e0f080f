#pragma once

#include "chaos/plan/run_plan.hpp"
#include "chaos/run/observer.hpp"
#include "chaos/run/point_table.hpp"
#include "chaos/run/run_checker.hpp"
#include "chaos/run/workload.hpp"
#include "chaos/run/world.hpp"
#include "chaos/run/world_faults.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace cafnode::chaos {

class hedge_load;
class pool_monitor;
class proxy_operator;
class push_load;
class stop_load;
class strategy_load;

/// One simulation run: a world, what users ask for, and what breaks, as a plan says. `run` carries out the whole plan;
/// a script instead lets the world's time pass by itself, and calls `ask` and `strike`. One thread; the same plan and
/// the same calls give the same history.
class simulation_run {
public:
  /// The nodes are started. With `keeps_story`, faults and HTTP requests are kept for `story`.
  explicit simulation_run(run_plan plan, bool keeps_story = false);
  simulation_run(const simulation_run&) = delete;
  simulation_run& operator=(const simulation_run&) = delete;
  ~simulation_run();

  /// From the beginning to rest: all is healed but what the plan leaves, and the nodes had time to recover.
  void run();

  /// The next chapter in the same world: this plan's requests and faults, from now on, to rest. For nodes without a
  /// pool.
  void go_on(const run_plan& next);

  /// Ends all orders and connections, and forgets what was recorded: the next chapter has a history of its own.
  void forget();

  void ask(std::size_t index, const user_operation& wanted);
  struck_fault strike(const fault_order& fault);

  [[nodiscard]] chaos::world& world() noexcept { return *world_; }

  [[nodiscard]] world_faults& faults() noexcept { return faults_; }

  [[nodiscard]] chaos::observer& observer() noexcept { return observer_; }

  [[nodiscard]] const workload& users() const noexcept { return workload_; }

  /// All that was recorded until now.
  [[nodiscard]] run_history history();

  /// What the exchanges logged, what nodes told, and what struck, by time, a line each. For people.
  [[nodiscard]] std::string story();

private:
  void warm_up();
  void start_proxies();
  void run_chapter();
  [[nodiscard]] base::duration schedule();
  void await_takeover(base::time_point began);
  void heal();
  void await_pushes();
  void trade_in_both_pools();
  void run_stops();
  void close_history(run_history all, const strategy_findings& found);
  void await_rest();
  void rest_pool();
  void look_each_second();
  void note(std::string line);
  [[nodiscard]] bool is_settled();
  void pass(base::duration span);
  bool pass_until(base::duration most, const std::function<bool()>& holds);

  run_plan plan_;
  point_table points_;
  bool keeps_story_;
  std::multimap<std::int64_t, std::string> lines_; // the nodes write to them until they are gone
  std::unique_ptr<chaos::world> world_;
  workload workload_;
  world_faults faults_;
  chaos::observer observer_;
  // Each is null unless the plan has such a thing.
  std::unique_ptr<pool_monitor> pool_;
  std::unique_ptr<hedge_load> hedges_;
  std::unique_ptr<strategy_load> strategies_;
  std::unique_ptr<stop_load> stops_;
  std::unique_ptr<push_load> pushes_;
  std::unique_ptr<proxy_operator> proxies_;
  std::vector<violation> overdue_;    // what did not happen within its time
  std::optional<run_history> closed_; // from before orders were placed that have rules of their own
  base::time_point banned_until_{};
};

/// Runs the plan from the beginning to rest.
[[nodiscard]] run_history simulate(const run_plan& plan);

} // namespace cafnode::chaos
