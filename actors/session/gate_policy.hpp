#pragma once

#include "actors/session/rate_slot.hpp"
#include "actors/session/spender.hpp"
#include "conf/node_config.hpp"
#include "runtime/base/time.hpp"

#include <cstdint>
#include <string>
#include <utility>

namespace cafnode::session {

struct gate_limits {
  std::size_t in_flight_max = conf::order_config{}.in_flight_max;       // order requests without an answer
  std::chrono::milliseconds valid_for = conf::order_config{}.valid_for; // what the exchange gets later it refuses
  std::chrono::milliseconds report_max{5000}; // from an acknowledgement to the report of what was done
  bool waits_for_disk = true; // an order is sent only when a crash of the machine cannot make it forgotten
  std::chrono::milliseconds restore_within = conf::order_config{}.restore_within; // after a loss
  bool exclusive_account = false; // nothing else trades on the account: the exchange's mass cancel may be used
  bool shared_account = false;    // another program trades on the account: its trades make no position uncertain
};

/// Whether a request may go out.
enum class gate_verdict : std::uint8_t {
  pass,
  not_live,       // the connection is not live
  over_rate,      // the budget is spent; try again later
  too_many_asked, // too many requests wait for their answers
  held,           // the configuration of the connection is being changed
  not_master,
};

/// A sentence for whoever was refused.
[[nodiscard]] std::string explain(gate_verdict verdict);

/// What one connection may send: its account's budget, and a cap on unanswered requests. A request that passes is
/// charged.
class gate_policy {
public:
  /// `spending` outlives it.
  gate_policy(gate_limits limits, spender& spending);

  /// Other limits from the next request on.
  void use(gate_limits limits);

  /// A new order or an edit: leaves the reserve alone.
  /// One that `reduces` has room of its own in flight, and while it waits for the budget no other passes.
  gate_verdict admit_order(bool live, base::time_point now, const charge& what = {}, bool reduces = false);

  /// A cancel: may use the reserve, and passes whatever waits for an answer. When its own limit is used up, it takes a
  /// slot of the limit of batches if `batch_room` of those are free; 0: it cannot go in a batch.
  gate_verdict admit_cancel(bool live, base::time_point now, const charge& what = {}, std::int64_t batch_room = 0);

  /// A request for which another node's quota has paid.
  void admit_paid() noexcept { ++in_flight_; }

  /// Whether the cancel that was admitted last, and is not sent yet, goes in a batch.
  [[nodiscard]] bool is_for_batch() const noexcept { return slot_.is_of_batch(); }

  /// The slot of the request that was admitted last, for whoever sends it.
  [[nodiscard]] rate_slot take_slot() noexcept { return std::move(slot_); }

  /// Whether the request that was last turned down waits only for a limit of its own instrument. Says so once.
  [[nodiscard]] bool take_instrument_full() noexcept { return std::exchange(is_instrument_full_, false); }

  /// A query that costs `credits`: may use the reserve.
  gate_verdict admit_query(std::int64_t credits, base::time_point now);

  /// When to ask again for a query of that cost: others of the account take from it too, and what is unanswered gives
  /// nothing back, so it is looked at again after a second at the latest.
  [[nodiscard]] base::duration query_wait(std::int64_t credits, base::time_point now) const;

  /// When to ask again for an order or an edit.
  [[nodiscard]] base::duration order_wait(base::time_point now) const;

  /// When to ask again for a cancel.
  [[nodiscard]] base::duration cancel_wait(base::time_point now) const;

  /// An admitted order or edit is not sent after all.
  void unsent(base::time_point now);

  /// An admitted order, edit or cancel has its outcome.
  void answered();

  /// The exchange says the budget is gone.
  void drain(base::time_point now);

  [[nodiscard]] std::int64_t matching_left(base::time_point now) const { return spending_->matching_left(now); }

  [[nodiscard]] std::int64_t credits_left(base::time_point now) const { return spending_->credits_left(now); }

  [[nodiscard]] std::size_t in_flight() const noexcept { return in_flight_; }

private:
  /// False: the endpoint has no room before `free_at`.
  [[nodiscard]] bool has_slot(const charge& what, base::time_point now, base::time_point& free_at);
  [[nodiscard]] bool has_cancel_slot(const charge& what, std::int64_t batch_room, base::time_point now);

  gate_limits limits_;
  spender* spending_; // never null
  std::size_t in_flight_ = 0;
  rate_slot slot_;
  base::time_point order_slot_at_{};
  base::time_point cancel_slot_at_{};
  bool is_instrument_full_ = false;
};

} // namespace cafnode::session
