#pragma once

#include "trading/order_dispatcher.hpp"

#include <atomic>
#include <deque>
#include <optional>

namespace cafnode::trading {

/// The requests that an order service's dispatcher has not read yet. They outlive the dispatcher, in their order.
///
/// A process::mailbox would keep them too, but would answer none for as long as the dispatcher is down. Of the trading
/// thread, where its dispatcher runs too. Any thread may push, and may `close`.
class dispatch_queue : public std::enable_shared_from_this<dispatch_queue> {
public:
  /// How long requests wait for a restart. Then new orders and edits are refused, and a temporary dispatcher carries
  /// out the rest: a cancel never waits for a long back-off.
  static constexpr std::chrono::milliseconds restart_wait_max{100};

  /// `system` outlives it.
  dispatch_queue(caf::actor_system& system, std::shared_ptr<const service_inputs> inputs);

  void push(dispatcher_work&& work);
  /// For a halt or a cancel-all. A dispatcher that then reads nothing for `restart_wait_max` counts as down.
  void push_urgent(dispatcher_work&& work);
  /// The oldest request. None if there is none, or if `reader` is not attached.
  [[nodiscard]] std::optional<dispatcher_work> pop(caf::actor_id reader);

  /// `dispatcher` gets a `work_queued` for each request from now on.
  void attach(const caf::actor& dispatcher);
  /// `reader` takes no more requests. What it leaves `unfinished` goes ahead of the others.
  void detach(caf::actor_id reader, std::deque<dispatcher_work> unfinished = {});
  /// No restart will come, so no request waits for it.
  void close();

private:
  void await_dispatcher();
  void stop_waiting();
  void watch_reader();
  void bypass_dispatcher();

  caf::actor_system& system_;
  std::shared_ptr<const service_inputs> inputs_;
  std::deque<dispatcher_work> requests_; // bounded by the callers' limits on open requests
  caf::actor dispatcher_;
  std::uint64_t reads_ = 0;
  bool is_watching_reader_ = false;
  bool was_attached_ = false;
  std::atomic<bool> is_closed_ = false;
  bool is_timer_running_ = false;
};

} // namespace cafnode::trading
