#pragma once

#include "chaos/etcd/virtual_etcd.hpp"
#include "chaos/plan/fault_order.hpp"
#include "chaos/plan/user_operation.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/pool_life/push_plan.hpp"
#include "chaos/strategies/strategy_plan.hpp"

namespace cafnode::chaos {

/// What more than the rules of all lives holds in one.
enum class pool_mood : std::uint8_t {
  gentle,   // moves, drains and restarts: no order loses its place
  one_loss, // all is live again within the time that was stated
  storm
};

struct planned_etcd_fault {
  std::chrono::milliseconds at{};
  etcd_fault what = etcd_fault::compaction;
  std::string target{}; // a node, "master", or empty for all
  std::chrono::milliseconds lasts{};
};

/// One life of a cluster with a pool. Times count from when that is healthy.
struct pool_life_plan {
  std::uint64_t seed = 0;
  pool_mood mood = pool_mood::storm;
  world_plan world{};
  std::chrono::milliseconds span{};
  std::vector<user_operation> operations{};
  std::vector<std::pair<std::chrono::microseconds, fault_order>> faults{};
  bool users_vary = false; // in what a loss means, in how long orders rest, and in what they edit
  std::string mutant{};
  strategy_plan trading{};
  std::vector<planned_push> pushes{};
  std::vector<planned_etcd_fault> etcd_faults{};
};

/// On Deribit, nodes keep spares in every run without proxies from this seed to the next constant.
inline constexpr std::uint64_t spare_seeds_from = 8'000'000;
/// Strategies trade in every run from this seed to the next constant, and in one in four elsewhere.
inline constexpr std::uint64_t strategy_seeds_from = 10'000'000;
/// Configurations are pushed in every run from this seed to proxy_seeds_from, with strategies in one in four;
/// elsewhere in one in sixteen.
inline constexpr std::uint64_t push_seeds_from = 20'000'000;

/// Three or five nodes in two or three regions.
[[nodiscard]] pool_life_plan draw_pool_life(std::uint64_t seed, conf::venue venue = conf::venue::deribit);

} // namespace cafnode::chaos
