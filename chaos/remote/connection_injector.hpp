#pragma once

#include "chaos/remote/fault_outcome.hpp"
#include "chaos/remote/remote_cluster.hpp"
#include "chaos/remote/remote_exchange.hpp"
#include "conf/venue_profile.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Injects the faults that aim at the connections of a running cluster, wherever they run now, and at their exchange.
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

  [[nodiscard]] injected_fault inject(const fault_order& order);

  /// Whether one of the first few of these connections is found at the simulator; empty: of all. Injects nothing.
  [[nodiscard]] bool finds_a_link(const std::set<std::string>& among);

private:
  struct connection {
    std::string name;  // as its node knows it
    std::string node;  // to ask about it
    std::string shown; // as the script knows it
    bool is_of_pool = false;
  };

  [[nodiscard]] std::vector<connection> connections_meant(const std::string& target) const;
  [[nodiscard]] std::optional<exchange_lines::line> line_of(const connection& wanted);
  [[nodiscard]] bool ask_for_list(const connection& wanted) const;
  [[nodiscard]] std::string not_found(const std::string& name) const;
  void move(const fault_order& order, injected_fault& done) const;
  void break_lines(const fault_order& order, injected_fault& done);
  void strike_order(const fault_order& order, injected_fault& done) const;
  void strike_exchange(const fault_order& order, injected_fault& done);

  remote_cluster& cluster_;
  remote_exchange* exchange_;
  std::string order_prefix_;
  bool asks_over_http_;                       // so a query shows no link, and only orders do
  std::map<std::string, std::int64_t> lines_; // by connection: where it was last heard
};

} // namespace cafnode::chaos
