#pragma once

#include "chaos/judge/bounds.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/run/exchange_desk.hpp"
#include "chaos/world/computer.hpp"
#include "chaos/world/exchange_party.hpp"
#include "chaos/world/timeline.hpp"
#include "sim/virtual/virtual_exchange.hpp"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Nodes and an exchange in one virtual time, which stands still until somebody lets it pass. Users and faults come
/// from outside: see workload.hpp and world_faults.hpp. One thread; the same plan and the same calls give the same.
class world {
public:
  static constexpr base::moment beginning{base::time_point{std::chrono::hours{1}},
                                          base::wall_time{std::chrono::days{20'000}}};

  /// All nodes are started. `hedge_target` describes a second exchange, at target_port; null: there is none.
  explicit world(const world_plan& plan, const world_plan* hedge_target = nullptr);
  ~world();

  [[nodiscard]] timeline& time() noexcept { return time_; }

  [[nodiscard]] sim::virtual_exchange& exchange() noexcept { return exchange_; }

  /// Null: there is none.
  [[nodiscard]] sim::virtual_exchange* second_exchange() noexcept { return second_.get(); }

  /// The exchange's control API, for as long as this world lives.
  [[nodiscard]] exchange_desk desk() {
    return exchange_desk{[this](const sim::http_call& call) { return exchange_.control(call); }};
  }

  /// One for each node of the plan, in its order.
  [[nodiscard]] const std::vector<std::unique_ptr<computer>>& computers() const noexcept { return computers_; }

  /// The computer of that node; null: there is none.
  [[nodiscard]] computer* find_node(std::string_view name);

  /// The computer whose node has that connection; null: none has.
  [[nodiscard]] computer* find_connection(std::string_view name);

  /// Null: the nodes are no cluster.
  [[nodiscard]] virtual_network* network() noexcept { return network_.get(); }

  /// Null: the log is embedded.
  [[nodiscard]] virtual_etcd* etcd() noexcept { return etcd_.get(); }

  /// Null: the nodes dial directly.
  [[nodiscard]] proxy_network* proxies() noexcept { return proxies_.get(); }

  [[nodiscard]] const world_plan& plan() const noexcept { return plan_; }

  /// From now on each HTTP request of a node goes into `lines`, by its time; they outlive the nodes.
  void trace_http(std::multimap<std::int64_t, std::string>& lines);

  /// What the checker allows these nodes.
  [[nodiscard]] bounds limits() const {
    auto limits = bounds_on(conf::word_of(plan_.venue), plan_.query_lag, plan_.cancel_after);
    limits.edits_max = plan_.edits_max;
    return limits;
  }

  /// Since the beginning, in microseconds: what the exchange's audit log calls `t_us`.
  [[nodiscard]] std::int64_t age_us() const;

private:
  world_plan plan_;
  timeline time_;
  sim::virtual_exchange exchange_;
  exchange_party exchange_in_time_;
  std::unique_ptr<sim::virtual_exchange> second_;
  std::unique_ptr<exchange_party> second_in_time_;
  std::unique_ptr<virtual_network> network_;
  std::unique_ptr<proxy_network> proxies_;
  std::unique_ptr<virtual_etcd> etcd_;
  std::vector<std::unique_ptr<computer>> computers_;
};

/// Of the exchange of such a world.
[[nodiscard]] sim::virtual_options exchange_options_of(const world_plan& plan);

} // namespace cafnode::chaos
