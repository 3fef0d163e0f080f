#pragma once

#include "chaos/remote/fault_outcome.hpp"
#include "chaos/remote/remote_cluster.hpp"

#include <future>
#include <list>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Has the nodes of a cluster inject faults into themselves, as leases of the run. One thread.
class node_injector {
public:
  /// How long a service manager may take to bring the first node back, before the run goes on without its events.
  static constexpr std::chrono::seconds restart_patience{30};

  /// `cluster` outlives it.
  node_injector(remote_cluster& cluster, std::string run_id) : cluster_{cluster}, run_id_{std::move(run_id)} {}

  /// A fault that aims at actors, nodes or links.
  [[nodiscard]] injected_fault inject(const fault_order& order);

private:
  /// Those that the run holds, the first node last if it carries the requests to the others.
  [[nodiscard]] std::vector<std::string> in_order(std::vector<std::string> nodes) const;
  [[nodiscard]] std::vector<std::string> all_but_entry() const;
  void note_time(const std::string& node, const begun_fault& begun, injected_fault& done) const;
  void strike_actors(fault_order order, injected_fault& done);
  void strike_node(const std::string& node, fault_order order, injected_fault& done);
  void stop_process(const std::string& node, const fault_order& order, injected_fault& done);
  void drain(const std::string& node, injected_fault& done);
  void cut(const fault_order& order, injected_fault& done);
  void push_config(const fault_order& order, injected_fault& done);

  remote_cluster& cluster_;
  std::string run_id_;
  std::list<std::future<void>> pushes_;
};

} // namespace cafnode::chaos
