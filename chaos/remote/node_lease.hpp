#pragma once

#include "chaos/remote/hold_state.hpp"
#include "chaos/stage/fault_hands.hpp"
#include "chaos/stage/life_sign.hpp"

#include <boost/json/object.hpp>

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>

namespace cafnode::chaos {

/// A run's hold on one node: renewed each second on a thread of its own, each time with a report of the run. When it
/// goes, the node gets the last report and is healed and released. Any thread.
class node_lease {
public:
  node_lease(const api_address& address, const std::string& run);
  ~node_lease();
  node_lease(const node_lease&) = delete;
  node_lease& operator=(const node_lease&) = delete;

  /// Takes the node, and begins to renew. The failure says who has it, or that it allows no chaos.
  [[nodiscard]] std::optional<call_failure> acquire();

  /// What the next renewal reports.
  void set_report(boost::json::object report);

  /// The node learns at once that it has to end its drain, or cancel the run's orders, should the runner die.
  void announce_drain(bool is_drained);
  void announce_orders();
  void send_report();

  /// The runner will not reach the node for `span`: it gets as much longer, at once.
  void extend(std::chrono::milliseconds span);

  /// The node is about to freeze for `span`, and extends the lease itself: no renewal may shorten that again.
  void pause(std::chrono::milliseconds span);

  [[nodiscard]] base::result<begun_fault, call_failure> begin(const fault_order& order) const;

  /// A loss is final, although the node is taken again so that the run can clean up.
  [[nodiscard]] hold_state hold() const noexcept { return hold_; }

  [[nodiscard]] const node_hand& hand() const noexcept { return hand_; }

private:
  [[nodiscard]] std::chrono::milliseconds span() const;
  void renew();
  [[nodiscard]] bool check_hold();
  [[nodiscard]] std::string read_started() const;

  const node_hand hand_;
  const json_caller api_;
  const std::string run_;
  std::mutex renewal_mutex_;       // one renewal at a time, so that none overtakes an extension
  std::string started_;            // when the node's process began; empty: not known
  std::int64_t held_until_us_ = 0; // at least, by the last renewal
  std::atomic<hold_state> hold_{hold_state::held};
  mutable std::mutex mutex_; // guards what follows
  boost::json::object report_;
  std::uint64_t sequence_ = 0;
  bool is_drained_ = false;
  bool has_orders_ = false;
  std::int64_t extended_until_us_ = 0;
  std::int64_t paused_until_us_ = 0;
  std::unique_ptr<life_sign> thread_;
};

} // namespace cafnode::chaos
