#pragma once

#include "actors/session/gate/in_flight_table.hpp"

#include <deque>

namespace cafnode::session::gate {

/// The cancels of users. A cancel marks its order unwanted at once and is never refused or taken back: it leaves before
/// anything else, and the reconciler repeats it until the order is over. The queue has an order once, so the ledger
/// bounds it.
class cancel_queue {
public:
  /// More users than this do not wait for their cancels to leave: they hear at once that they were taken.
  static constexpr std::size_t waiters_max = 4096;

  cancel_queue(gate_core& core, commit_barrier& barrier, in_flight_table& in_flight)
      : core_{core}, barrier_{barrier}, in_flight_{in_flight} {}

  /// Cancels an order of the ledger, and answers when it is over or the cancel has waited for `patience`.
  void cancel(std::uint64_t intent, caf::response_promise promise, base::duration patience);
  /// Cancels all matching orders that may live or be placed again, and gives their number.
  std::size_t cancel_matching(const cancel_orders& wanted);

  /// Cancels the orders that are to end with their session or are unwanted already, and gives their number.
  std::size_t cancel_session_orders();

  /// The log of a pool has cancelled these orders, so no later owner can want them.
  void note_committed(const std::vector<std::uint64_t>& intents);
  /// Sends a cancel that the policy has admitted. `by_user`: it need not wait for the log of a pool.
  void send(orders::errand task, bool by_user);
  /// Whether the cap on cancels in flight leaves room for another.
  [[nodiscard]] bool has_room() const noexcept;

  /// False: this is not the answer to a mass cancel.
  bool take(const order_news& news);
  /// These orders have changed.
  void review(const std::vector<std::uint64_t>& changed);
  void serve();

  /// While it is not, nothing else is sent.
  [[nodiscard]] bool empty() const noexcept { return queue_.empty() && !awaits_mass_cancel(); }

private:
  struct waiter {
    caf::response_promise promise;
    std::uint64_t record = 0; // that marks the order unwanted
    process::timer timer;
  };

  /// The exchange's cancel of all orders of the account, which costs as much as one.
  struct mass_cancel {
    std::string instrument;
    base::time_point until{}; // for its leaving; once answered, for the reports of the orders
    std::uint64_t token = 0;  // 0: it has not left
    bool is_answered = false;
    std::shared_ptr<void> shown{}; // on the board, until it is answered
    rate_slot slot{};
  };

  [[nodiscard]] bool awaits_mass_cancel() const noexcept { return mass_ && mass_->token != 0 && !mass_->is_answered; }

  /// Whether single cancels wait for the mass cancel. Sends it when it can.
  [[nodiscard]] bool waits_for_mass_cancel(base::time_point at);
  /// False: no cancel can be sent for it now.
  bool enqueue(std::uint64_t intent);
  /// Answers all who wait for this order. `said` is what the last try has brought.
  void answer(std::uint64_t intent, const order_outcome& said);

  gate_core& core_;
  commit_barrier& barrier_;
  in_flight_table& in_flight_;
  std::deque<std::uint64_t> queue_;
  std::set<std::uint64_t> queued_;
  std::set<std::uint64_t> committed_;            // at most the orders that were live at the last `note_committed`
  std::multimap<std::uint64_t, waiter> waiters_; // by order
  std::optional<mass_cancel> mass_;
  process::timer timer_;
};

} // namespace cafnode::session::gate
