#pragma once

#include "actors/session/gate/cancel_queue.hpp"
#include "actors/session/gate/edit_table.hpp"
#include "actors/session/gate/risk_check.hpp"
#include "actors/session/gate/rollback_checker.hpp"
#include "actors/session/stream_watch.hpp"

namespace cafnode::session::gate {

/// Carries out what the caretaker decides: it asks the exchange about orders in doubt, cancels what has to go, places
/// lost orders again, and tells the client when the connection may go live.
class reconciler {
public:
  reconciler(gate_core& core, ledger_writer& writer, in_flight_table& in_flight, edit_table& edits,
             cancel_queue& cancels)
      : core_{core}, writer_{writer}, in_flight_{in_flight}, edits_{edits}, cancels_{cancels} {}

  /// A connection begins: every order that may live is in doubt.
  void begin();
  /// These orders have changed.
  void review(const std::vector<std::uint64_t>& changed);
  /// Sends what is due.
  void serve();
  /// Tells the client, once, that the connection may go live.
  void announce();

  /// False: this is no answer to one of its questions.
  bool take(const order_news& news);
  /// What the stream tells, and answers to an earlier gate.
  void take_unasked(const order_news& news);

  /// Checks that the stream keeps nothing to itself. True: there is work.
  [[nodiscard]] bool check_stream();

  [[nodiscard]] bool is_announced() const noexcept { return announced_; }

private:
  void ask_questions();
  void cancel_unwanted();
  void place_lost();
  void refuse_restore(const orders::errand& task, const risk::risk_refusal& why, waiting_edit edit);
  void place_again(orders::errand task, const base::moment& at);
  [[nodiscard]] std::optional<waiting_edit> amend(std::uint64_t intent);
  [[nodiscard]] bool is_lost_for_long(const orders::intent& one) const;
  [[nodiscard]] bool is_too_small(const orders::intent& one) const;
  /// Null: nothing speaks against placing it again.
  [[nodiscard]] const char* why_not_again(const orders::intent& one, const base::moment& at) const;
  void on_placed_again(const orders::errand& task, const std::string& label, order_outcome answer, waiting_edit& edit);
  void answered(const orders::errand& asked, const order_news& news);
  void listed(const orders::errand& asked, const venues::orders_listed& orders);
  [[nodiscard]] open_order_poll* shared_poll() const;
  void doubt_unlisted(const venues::orders_listed& orders);

  gate_core& core_;
  risk_check risk_{core_};
  ledger_writer& writer_;
  rollback_checker rollback_{core_, writer_};
  in_flight_table& in_flight_;
  edit_table& edits_;
  cancel_queue& cancels_;
  bool announced_ = true;                         // the client knows that all was found out, or has not asked yet
  std::map<std::uint64_t, orders::errand> asked_; // by token; bounded by care_limits::under_way_max
  std::vector<std::uint64_t> doubted_before_;     // orders, when the connection began
  std::size_t foreign_ = 0;                       // orders of others in the latest list
  std::int64_t listed_ms_ = 0;                    // of the latest list, by the exchange's clock
  stream_watch stream_;
  bool stream_doubted_ = false; // found muted, and it has not spoken since
  process::timer timer_;
};

} // namespace cafnode::session::gate
