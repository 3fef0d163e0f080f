#pragma once

#include "runtime/base/invariant.hpp"

#include <functional>
#include <mutex>
#include <optional>
#include <type_traits>

// One thread owns a node's ledgers, positions, rules and rate budgets, so an order takes no lock. Other threads have it
// make their copies, and post their commands to it. Where no thread is bound, as in the simulation, the caller's does.

namespace cafnode::orders {

/// Makes the calling thread the trading thread, until it ends. `wake` is called on any thread, and has to make this one
/// call `run_posted_work` soon.
void bind_trading_thread(std::function<void()> wake);
void run_posted_work();

[[nodiscard]] bool is_trading_thread() noexcept;

/// While it stands, this thread counts as the trading thread. It may then touch only trading state that it has made
/// itself, and that no other thread can reach.
class private_state_scope {
public:
  private_state_scope() noexcept;
  ~private_state_scope();
  private_state_scope(const private_state_scope&) = delete;
  private_state_scope& operator=(const private_state_scope&) = delete;
};

inline void expect_trading_thread() noexcept {
  CAFNODE_INVARIANT(is_trading_thread(), "only the trading thread may touch the trading state");
}

/// Runs `work` at once on the trading thread. From another thread it runs later, in the order of the calls.
void post_to_trading_thread(std::function<void()> work);

void wait_for_trading_thread(const std::function<void()>& work);

/// Runs `work` there, and gives its result or its exception. The caller holds no lock that the trading thread takes.
template<class Work>
auto on_trading_thread(const Work& work) {
  using result_type = std::decay_t<std::invoke_result_t<const Work&>>;
  if (is_trading_thread())
    return work();
  if constexpr (std::is_void_v<result_type>) {
    wait_for_trading_thread(std::cref(work));
  } else {
    std::optional<result_type> result;
    wait_for_trading_thread([&] { result.emplace(work()); });
    return result_type(std::move(result).value()); // NOLINT(bugprone-unchecked-optional-access): else it has thrown
  }
}

/// For reading what only the trading thread changes, under `mutex`. That thread itself needs no lock.
[[nodiscard]] std::unique_lock<std::mutex> lock_on_other_threads(std::mutex& mutex);

} // namespace cafnode::orders
