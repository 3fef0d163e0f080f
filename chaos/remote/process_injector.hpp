#pragma once

#include "chaos/remote/connection_injector.hpp"
#include "chaos/stage/own_house.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Injects the faults that only the launcher of a cluster can: signals, full disks, and faults of the network and of
/// the proxies. It also restarts a node that has ended, as a service manager would. On the launcher's thread.
class process_injector {
public:
  /// The first three outlive it. `on_exit` learns of a node that has ended without a signal from here.
  process_injector(own_house& launcher, remote_cluster& cluster, connection_injector& connections,
                   std::function<void(trouble)> on_exit);

  [[nodiscard]] static bool handles(const fault_order& order);

  /// `number` seeds the choice of a random proxy.
  [[nodiscard]] injected_fault inject(const fault_order& order, std::uint64_t number);

  /// Resumes and restarts the nodes whose time has come.
  void tick();

  /// When `tick` has something to do next; INT64_MAX if nothing is planned.
  [[nodiscard]] std::int64_t due_us() const;

private:
  struct node_process {
    std::string name;
    std::optional<std::int64_t> restart_us{};
    std::optional<std::int64_t> resume_us{};
  };

  void strike_nodes(const fault_order& order, injected_fault& done);
  void send_signal(std::size_t index, const fault_order& order, injected_fault& done);
  /// A fault of a node is one of its host, so the stage's program gets the signal too.
  void signal_host(std::size_t index, int number);
  void resume(std::size_t index);
  void fill_disk(std::size_t index, const fault_order& order, injected_fault& done);
  void strike_network(const fault_order& order, injected_fault& done);
  void strike_proxies(const fault_order& order, std::uint64_t number, injected_fault& done);

  own_house& launcher_;
  remote_cluster& cluster_;
  connection_injector& connections_;
  std::function<void(trouble)> on_exit_;
  std::vector<node_process> nodes_; // in the launcher's order
};

} // namespace cafnode::chaos
