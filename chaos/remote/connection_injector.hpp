#pragma once

#include "chaos/remote/fault_outcome.hpp"
#include "chaos/remote/remote_cluster.hpp"
#include "chaos/remote/remote_exchange.hpp"
#include "chaos/script/script.hpp"
#include "conf/venue_profile.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Injects the faults that aim at the connections of a cluster, wherever they run now, and at their exchange.
/// One thread.
class connection_injector {
public:
  /// `cluster` and `exchange` outlive it; the second is null if the script needs none. `others_fill` and
  /// `others_cancel` take only orders whose IDs begin with `order_prefix`.
  connection_injector(remote_cluster& cluster, remote_exchange* exchange, std::string order_prefix, conf::venue venue)
      : cluster_{cluster},
        exchange_{exchange},
        order_prefix_{std::move(order_prefix)},
        asks_over_http_{!conf::profile_of(venue).has_channels_with_login} {}

  /// For launched nodes, whose accounts and channels are known. `plan` outlives it. `send_probe` has the connection
  /// with that index send an order.
  void use_plan(const script_stage& plan, std::function<void(std::size_t)> send_probe) {
    plan_ = &plan;
    send_probe_ = std::move(send_probe);
  }

  [[nodiscard]] injected_fault inject(const fault_order& order);

  /// The link of the connection with exactly this name; none if there is no such connection or link.
  [[nodiscard]] std::optional<exchange_lines::line> line_named(const std::string& name);

  /// Whether one of the first few of these connections is found at the simulator; empty: of all. Injects nothing.
  [[nodiscard]] bool finds_a_link(const std::set<std::string>& among);

private:
  struct connection {
    std::string name;  // as its node knows it
    std::string node;  // to ask about it
    std::string shown; // as the script knows it
    bool is_of_pool = false;
    std::size_t index = 0; // in the plan, if there is one
  };

  [[nodiscard]] std::vector<connection> connections_meant(const std::string& target) const;
  [[nodiscard]] std::optional<exchange_lines::line> line_of(const connection& wanted);
  [[nodiscard]] std::set<std::string> accounts_of(const std::string& target);
  [[nodiscard]] std::vector<exchange_desk::open_order> open_orders_of(const std::string& target);
  [[nodiscard]] bool ask_for_list(const connection& wanted) const;
  [[nodiscard]] std::string not_found(const std::string& name) const;
  void move(const fault_order& order, injected_fault& done) const;
  void break_lines(const fault_order& order, injected_fault& done);
  void strike_order(const fault_order& order, injected_fault& done);
  void strike_exchange(const fault_order& order, injected_fault& done);

  remote_cluster& cluster_;
  remote_exchange* exchange_;
  const script_stage* plan_ = nullptr;
  std::function<void(std::size_t)> send_probe_ = [](std::size_t) {};
  std::string order_prefix_;
  bool asks_over_http_;                       // so a query shows no link, and only orders do
  std::map<std::string, std::int64_t> lines_; // by connection: where it was last heard
};

} // namespace cafnode::chaos
