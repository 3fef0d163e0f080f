#pragma once

#include "actors/pool/pool_offer.hpp"
#include "actors/session/depot.hpp"
#include "runtime/observe/event.hpp"

namespace cafnode::cluster {
class cluster_board;
class cluster_log;
class master_board;
} // namespace cafnode::cluster

namespace cafnode::pool {

class pool_board;

inline constexpr std::string_view pools_path = "cluster/pools";
inline constexpr std::string_view sessions_path = "cluster/pools/sessions";

/// What the pools of a node work with. All of it outlives their processes.
struct pool_inputs {
  std::string node;
  std::string region;
  std::string host;
  std::uint32_t cores = 1;
  std::uint64_t seed = 0; // another one at each start of any node
  std::vector<pool_offer> offers;
  session::depot_inputs depot;                     // without records and lease
  const base::clock_source* lease_clock = nullptr; // of the kind that the master's lease runs on
  cluster::cluster_log* log = nullptr;
  std::shared_ptr<const cluster::cluster_board> nodes;
  std::shared_ptr<const cluster::master_board> master;
  std::shared_ptr<pool_board> board;
  /// Quick. `is_alert`: it is this node's to wake somebody with.
  std::function<void(observe::event happened, bool is_alert)> tell;
  std::uint64_t checkpoint_entries = 10'000;
  std::size_t piece_bytes = 24'000;               // of a checkpoint
  std::uint64_t generation = 0;                   // of `offers` on the offer_board; set at each start of the keeper
  std::shared_ptr<orders::order_records> notes{}; // of the node's own journal; null: nothing outlives a keeper
};

} // namespace cafnode::pool
