#pragma once

#include "chaos/plan/world_plan.hpp"
#include "chaos/pool/pool_judge.hpp"
#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/stage.hpp"

#include <atomic>
#include <future>
#include <list>
#include <mutex>

namespace cafnode::chaos {

/// Where the orders of a workload go, and how their IDs begin.
struct pool_naming {
  std::string pool{pool_name};
  std::string id_prefix{};
  simulated_market market = simulated_deribit.markets.front();
};

/// The users of a pool of real nodes, each on a thread of his own.
class pool_crowd {
public:
  static constexpr std::size_t users_max = 64; // at once; beyond it nothing is asked for

  /// `clock_us` may be called from any thread.
  pool_crowd(std::vector<api_address> nodes, conf::pool_config rules, std::uint64_t seed,
             std::function<std::int64_t()> clock_us, pool_naming names = {});

  void ask(const user_operation& wanted);
  [[nodiscard]] std::size_t waiting();

  /// Requests that no node had answered when their user gave up.
  [[nodiscard]] std::size_t unanswered() const noexcept { return unanswered_; }

  /// Waits for those who still ask.
  [[nodiscard]] pool_testimony told_by_users();

private:
  void call(pool_call what);

  std::vector<api_address> nodes_;
  pool_naming names_;
  conf::pool_config rules_;
  std::function<std::int64_t()> clock_us_;
  std::atomic<std::size_t> unanswered_{0};
  std::mutex mutex_; // of the next
  pool_users users_;
  std::list<std::future<void>> asking_;
};

} // namespace cafnode::chaos
