#pragma once

#include "actors/session/gate/in_flight_table.hpp"
#include "actors/session/relayed_cancel.hpp"

#include <deque>

namespace cafnode::session::gate {

/// The cancels of users. A cancel marks its order unwanted at once and is never refused or taken back: it leaves before
/// anything else, as soon as the connection is logged in, and is repeated until the order is over: by the reconciler,
/// or from here while that cannot tell what the order is. The queue has an order once, so the ledger bounds it. Behind
/// it wait the cancels that a pool relays for other connections; their sender bounds them.
class cancel_queue {
public:
  /// More users than this do not wait for their cancels to leave: they hear at once that they were taken.
  static constexpr std::size_t waiters_max = 4096;

  cancel_queue(gate_core& core, commit_barrier& barrier, in_flight_table& in_flight)
      : core_{core}, barrier_{barrier}, in_flight_{in_flight} {}

  /// Cancels an order of the ledger, and answers when it is over or the cancel has waited for too long.
  void cancel(std::uint64_t intent, caf::response_promise promise, const cancel_order& wanted);
  /// Cancels all matching orders that may live or be placed again, and gives their number.
  std::size_t cancel_matching(const cancel_orders& wanted);

  /// Cancels the orders that are to end with their session or are unwanted already, and gives their number.
  std::size_t cancel_session_orders();

  /// A pool has cancelled these orders, so no later owner can want them.
  void note_committed(const std::vector<std::uint64_t>& intents);
  /// No order of the account is wanted, or none of that instrument: with `exclusive_account`, the queue
  /// may become one mass cancel.
  void allow_mass_cancel(const std::string& instrument = {});
  void relay(const relay_cancel& wanted);
  /// The connection has logged in: what is unwanted does not wait for the reconciliation.
  void begin();
  /// Sends a cancel that the policy has admitted. `by_user`: it need not wait for the log of a pool.
  void send(orders::errand task, bool by_user);

  /// Cancels an open order so that it counts as lost, and is placed again. False: that cannot be done now.
  /// `answered` is called whatever becomes of the cancel.
  [[nodiscard]] bool replace(std::uint64_t intent, std::function<void()> answered);
  /// Whether the cap on cancels in flight leaves room for another.
  [[nodiscard]] bool has_room() const noexcept;

  /// False: this is not the answer to a mass cancel.
  bool take(const order_news& news);
  /// These orders have changed.
  void review(const std::vector<std::uint64_t>& changed);
  void serve();

  /// While it is not, nothing else is sent.
  [[nodiscard]] bool empty() const noexcept { return queue_.empty() && relayed_.empty() && !awaits_mass_cancel(); }

  /// Whether a mass cancel is about to be sent or has no answer yet. It would take any order that is placed now.
  [[nodiscard]] bool has_mass_cancel() const noexcept { return mass_ && !mass_->is_answered; }

private:
  struct waiter {
    caf::response_promise promise;
    std::uint64_t record = 0; // that marks the order unwanted
    process::timer timer;
    bool is_early = false;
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
  /// Asks the policy for the cancel of an order of this instrument, and sets the timer if it has to wait. `has_next`:
  /// another cancel of that instrument can follow at once.
  [[nodiscard]] bool admit(std::string_view instrument, bool is_stop, bool has_next);
  /// Whether an order of that instrument behind this place of the queue needs a cancel.
  [[nodiscard]] bool has_due_behind(std::size_t place, std::string_view instrument) const;
  /// False: no cancel can be sent for it now.
  bool enqueue(std::uint64_t intent);
  /// Whether the order is unwanted and may rest, and the reconciler would send no cancel before a query is answered.
  [[nodiscard]] bool is_unconfirmed(std::uint64_t intent) const;
  void repeat_unconfirmed();
  void send_unconfirmed(const orders::intent& one);
  void serve_relayed();
  void finish_try(std::uint64_t intent, const order_outcome& said);
  /// Answers all who wait for this order. `said` is what the last try has brought.
  void answer(std::uint64_t intent, const order_outcome& said);

  gate_core& core_;
  commit_barrier& barrier_;
  in_flight_table& in_flight_;
  std::deque<std::uint64_t> queue_;
  std::set<std::uint64_t> queued_;
  std::set<std::uint64_t> committed_;            // live orders whose cancels wait for no commit
  std::multimap<std::uint64_t, waiter> waiters_; // by order
  std::optional<mass_cancel> mass_;
  bool has_batch_ = false; // this round of `serve` has begun a batch
  process::timer timer_;
  std::map<std::uint64_t, cancel_retry> unconfirmed_; // by order
  process::timer repeat_timer_;
  std::deque<std::weak_ptr<relayed_cancel>> relayed_;
};

} // namespace cafnode::session::gate
