#pragma once

#include "chaos/world/skewed_clock.hpp"
#include "chaos/world/told_log.hpp"
#include "chaos/world/virtual_disk.hpp"
#include "conf/node_config.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/group/log_status.hpp"
#include "runtime/virtual/virtual_world.hpp"
#include "sim/virtual/agenda.hpp"

namespace cafnode::pool {
class pool_board;
struct pool_picture;
} // namespace cafnode::pool

namespace cafnode::cluster {
class cluster_log;
class master_board;
} // namespace cafnode::cluster

namespace cafnode::session {
class board;
} // namespace cafnode::session

namespace cafnode::node {
class assembled_node;
struct cluster_boards;
} // namespace cafnode::node

namespace cafnode::chaos {

class virtual_network;
class virtual_etcd;
struct sent_message;

/// The place of a computer in a cluster; outlives its processes.
struct cluster_place {
  virtual_network* network = nullptr; // null: it has none
  std::size_t place = 0;
  bool is_punctual = false;
  bool writes_letters = false;
  std::vector<std::string> remembered{}; // addresses, as a state folder has them
  virtual_disk log_disk{};
  const skewed_clock* clock = nullptr;

  std::size_t log_scale = 1;                      // see pool_plan
  std::function<std::uint32_t()> disk_permille{}; // of its disk that is in use; empty: not measured
  virtual_etcd* etcd = nullptr;                   // null: the log is embedded
  bool has_lost_log = false;                      // so it must not found another
};

/// Gives a virtual node the sockets, the disk and the clock of its part in a cluster, and shows that part. The node
/// knows the first node to begin with, and those that it remembers. Its world was made with prepare_actor_links, and
/// has ended before this goes.
class virtual_member {
public:
  /// All that is given by reference outlives it.
  virtual_member(virtual_time::virtual_world& world, cluster_place& where, const conf::node_config& config,
                 cluster::member self, sim::agenda& io, told_log& told);
  ~virtual_member();

  /// For the node's assembly.
  [[nodiscard]] node::cluster_boards boards() const;
  void join(node::assembled_node& core, std::uint64_t seed, std::shared_ptr<supervision::event_sink> tree_events);

  [[nodiscard]] std::shared_ptr<const cluster::cluster_view> view() const;

  [[nodiscard]] std::shared_ptr<const cluster::cluster_board> cluster_board() const;
  [[nodiscard]] std::shared_ptr<const pool::pool_board> pool_board() const;

  [[nodiscard]] std::shared_ptr<const cluster::master_board> master_board() const;
  /// Null: the disk did not give it.
  [[nodiscard]] cluster::cluster_log* log() const;

  [[nodiscard]] std::uint64_t life_id() const noexcept { return life_id_; }

  [[nodiscard]] consensus::node_role role() const;

  /// Its log cannot be kept: the node ends.
  [[nodiscard]] bool has_failed() const;

  /// Sees what the node sends to the exchange.
  void note_sent(const sent_message& sent, const session::board& sessions);
  void note_post(const std::string& connection, const std::string& target);

  /// Good until its node has its next turn.
  [[nodiscard]] const pool::pool_picture& pools() const;
  // As an operator would; nobody waits for the answer.
  void drain(bool is_drained);
  void move(const std::string& connection);
  /// It has pools, and its tree has not ended.
  [[nodiscard]] bool hands_over() const;

  /// False: none runs.
  bool kill_agent();

  /// The process is killed: nothing is heard of it any more.
  void seal();

private:
  struct parts;

  std::unique_ptr<parts> parts_;
  std::uint64_t life_id_;
};

} // namespace cafnode::chaos
