#pragma once

#include "runtime/cluster/agent_tree.hpp"
#include "runtime/host/actor_host.hpp"
#include "runtime/identity/link_tls.hpp"

namespace cafnode::cluster {

struct port_options {
  std::string address; // to listen on, TCP and UDP; no name
  std::uint16_t port = 0;
  std::uint64_t life_id = 0;
  std::shared_ptr<identity::link_tls_source> tls; // null: everybody on this machine is believed
  std::shared_ptr<cluster_log> log{};             // null: the node has no part in the log; nobody else keeps it
  std::chrono::milliseconds heartbeat_interval{}; // 0: by distance
  std::chrono::milliseconds heartbeat_timeout{};  // the least; 0: eight intervals
};

/// Where a real node meets the others: its two ports, and three threads that wait for nothing else, one each for
/// handshakes, second streams and heartbeats. The messages of actors pass the host's trading thread, which ends with
/// this. Goes after the processes of its host have ended, and before the host, whose system was made with
/// prepare_actor_links.
class node_ports {
public:
  /// The fault says which port cannot be had, and why.
  [[nodiscard]] static base::result<std::unique_ptr<node_ports>, std::string> open(host::actor_host& host,
                                                                                   const port_options& options);
  ~node_ports();

  /// A process that is pinned here talks to other nodes without a thread hop, and holds them all up while it runs.
  [[nodiscard]] process::home& home() noexcept { return actors_; }

  /// Where the keeper of the log runs.
  [[nodiscard]] process::home& streams() noexcept { return streams_; }

  [[nodiscard]] link_desk& links() noexcept { return *desk_; }

  [[nodiscard]] detector& beats() noexcept { return *beats_; }

private:
  explicit node_ports(host::actor_host& host);

  host::actor_host& host_;
  host::io_unit& actors_;
  host::io_unit streams_;
  std::shared_ptr<cluster_log> log_; // has lines of `streams_`, and is called by `beats_`
  std::unique_ptr<detector> beats_;
  std::unique_ptr<link_desk> desk_;
};

} // namespace cafnode::cluster
