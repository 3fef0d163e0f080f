#pragma once

#include "apps/assembly/node_assembly.hpp"
#include "chaos/world/kept_config.hpp"
#include "chaos/world/memory_link.hpp"
#include "chaos/world/told_log.hpp"
#include "chaos/world/virtual_member.hpp"
#include "runtime/faults/fault_desk.hpp"
#include "runtime/virtual/virtual_world.hpp"
#include "sim/virtual/virtual_exchange.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::chaos {

class memory_http;
class memory_socket;
class virtual_gateway;

/// What a node finds on its computer; outlives it.
struct node_surroundings {
  sim::virtual_exchange& exchange;
  sim::agenda& io; // what its links wait for
  link_weather& weather;
  told_log& told;
  cluster_place& cluster;
};

/// How one start of a node differs from another.
struct node_birth {
  base::moment now;       // by the computer's clocks
  std::uint64_t seed = 0; // of jitter and nonces
  base::turn_order order;
  std::size_t messages_per_turn = process::system_config::throughput_max;
};

/// One process of a node, assembled as caf-node's is, in virtual time. Its sockets and disks are in memory.
/// Its end is that of a killed process: the exchange hears that its links
/// ended, and nothing else of it is heard anywhere, although CAF still runs what was pending. Of one thread.
class virtual_node {
public:
  virtual_node(kept_config config, std::shared_ptr<orders::order_records> orders, node_birth birth,
               node_surroundings around);
  ~virtual_node();

  [[nodiscard]] virtual_time::virtual_world& world() noexcept { return world_; }

  [[nodiscard]] session::board& board() noexcept { return *board_; }

  [[nodiscard]] trading::order_service& orders() noexcept { return *core_->orders(); }

  [[nodiscard]] trading::strategy_service& strategies() noexcept { return *core_->strategies(); }

  [[nodiscard]] node::assembled_node& assembly() noexcept { return *core_; }

  /// The link that the connection opened last on each of its lanes, if it is open.
  [[nodiscard]] std::vector<memory_link*> lanes_of(const std::string& connection);

  /// Its HTTP connections; null: it does not run here.
  [[nodiscard]] std::shared_ptr<memory_http> http_of(const std::string& connection);

  /// Null: it is in no cluster.
  [[nodiscard]] virtual_member* member() noexcept { return member_.get(); }

  /// Does nothing if the gateway is open.
  void open_gateway();

  /// A client's dial arrives. False: the gateway is not open.
  [[nodiscard]] bool accept(const std::shared_ptr<memory_socket>& socket);

  /// Strikes its actors.
  [[nodiscard]] const std::shared_ptr<faults::fault_desk>& faults() const noexcept { return faults_; }

  /// Asks the tree to stop.
  void stop();

  /// Somebody with every right pushes a configuration. What becomes of it is told as an event.
  void push(std::string text);

  /// The text of the configuration that runs; empty: the disk does not give it.
  [[nodiscard]] std::string config_text() const { return running_text(*config_.store); }

  /// How long a stop may take before what is left is killed.
  [[nodiscard]] std::chrono::milliseconds drain_timeout() const noexcept { return drain_; }

  /// Whether the tree has ended, after a stop or by itself.
  [[nodiscard]] bool is_over() const noexcept { return over_ && !(is_ending_ && member_ && member_->hands_over()); }

private:
  class seat;
  class mouth;

  void start_tree();
  [[nodiscard]] control::config_outside config_outside();
  void make_member(const node_birth& birth);
  [[nodiscard]] caf::actor find(const std::string& path);

  kept_config config_;
  std::chrono::milliseconds drain_;
  node_surroundings around_;
  std::shared_ptr<mouth> mouth_;
  virtual_time::virtual_world world_;
  std::shared_ptr<faults::fault_desk> faults_;
  std::map<std::string, std::map<std::string, std::weak_ptr<memory_link*>>> latest_; // by connection and path
  std::multimap<std::string, std::weak_ptr<memory_http>> http_;                      // by connection
  std::vector<std::weak_ptr<memory_link*>> links_;                                   // all that may be there
  std::shared_ptr<session::board> board_ = std::make_shared<session::board>();
  std::optional<node::assembled_node> core_;
  std::unique_ptr<virtual_member> member_;
  std::unique_ptr<virtual_gateway> gateway_;
  std::uint64_t seed_;
  caf::actor root_;
  bool is_ending_ = false;
  bool over_ = false;
};

} // namespace cafnode::chaos
