#pragma once

#include "bench/loopback_tls.hpp"
#include "bench/scratch_folder.hpp"
#include "chaos/shim/link_shim.hpp"
#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/program.hpp"

namespace cafnode::bench {

/// Three voters with the pool `quotes`, whose one connection is on the first node.
struct pool_layout {
  std::size_t master = 0;
  std::size_t connections = 4; // of the cluster; the others are an idle pool on all nodes
  /// Not zero: the pool is `direct`, and a round trip between two nodes takes so long.
  std::chrono::milliseconds commit_delay{};
};

struct nodes_plan {
  std::optional<pool_layout> pool{};   // none: one node with a connection of its own, which waits for no disk
  std::filesystem::path programs{};    // the folder of caf-node; empty: that of this program
  std::vector<std::string> launcher{}; // a command, with its arguments, that each node runs under

  [[nodiscard]] bool waits_for_commits() const { return pool && pool->commit_delay.count() == 0; }
};

/// What all threads of some nodes have used so far.
struct nodes_usage {
  double wake_ups = 0; // voluntary context switches
  double processor_us = 0;
};

/// Real nodes with gateways, which dial a gateway_exchange. They need not answer yet when the constructor returns.
/// Only one cluster can run at a time. Throws std::runtime_error.
class gateway_nodes {
public:
  /// The first node is tied to processor 1, unless its orders wait for commits. The calling thread is left untied.
  gateway_nodes(nodes_plan plan, const std::string& folder, std::uint16_t exchange_port, loopback_tls tls);
  ~gateway_nodes();

  [[nodiscard]] std::uint16_t port(std::size_t place) const { return ports_.at(place); }

  /// What a node dials at the exchange.
  [[nodiscard]] std::string path(std::size_t place) const;

  /// Whether all nodes answer, and agree that the connections are live and the roles are as planned.
  [[nodiscard]] bool is_ready() const;
  /// Rises with each new master; 0 for a single node.
  [[nodiscard]] std::int64_t master_epoch() const;
  /// Gives the secret. A key that trades has every limit.
  [[nodiscard]] std::string make_key(const std::string& name, bool is_read_only = false) const;
  /// Whether each node has read the key from the log.
  [[nodiscard]] bool has_key(const std::string& name) const;

  [[nodiscard]] bool is_running();
  [[nodiscard]] bool is_asleep() const;
  [[nodiscard]] nodes_usage usage() const;
  /// The first node's resident memory that no file backs.
  [[nodiscard]] double bytes() const;
  /// The end of each node's log.
  [[nodiscard]] std::string logs() const;

  [[nodiscard]] static std::filesystem::path program_folder();

private:
  void open_links();
  void start(std::size_t place);
  [[nodiscard]] std::string config(std::size_t place) const;
  [[nodiscard]] std::string exchange_entry(std::string_view name, const std::string& dialed) const;
  [[nodiscard]] std::string file(std::size_t place, std::string_view ending) const;
  [[nodiscard]] std::vector<std::filesystem::path> threads() const;

  nodes_plan plan_;
  scratch_folder folder_;
  std::uint16_t exchange_port_;
  loopback_tls tls_;
  std::unique_ptr<chaos::link_shim> shim_;
  std::vector<std::uint16_t> ports_;
  std::vector<chaos::program> running_;
};

} // namespace cafnode::bench
