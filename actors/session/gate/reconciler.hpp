#pragma once

#include "actors/session/gate/cancel_queue.hpp"
#include "actors/session/gate/list_reader.hpp"
#include "actors/session/gate/marker_sender.hpp"
#include "actors/session/gate/order_restorer.hpp"

#include <deque>
#include <set>

namespace cafnode::session::gate {

/// Carries out what the caretaker decides: it asks the exchange about orders in doubt, cancels what has to go, has
/// lost orders placed again, and tells the client when the connection may go live.
class reconciler {
public:
  reconciler(gate_core& core, ledger_writer& writer, in_flight_table& in_flight, edit_table& edits,
             cancel_queue& cancels)
      : core_{core},
        writer_{writer},
        restorer_{core, writer, rollback_, in_flight, edits},
        cancels_{cancels},
        lists_{core, writer, in_flight, stream_, [this](const list_reader::answer& list) { on_list_learned(list); }} {}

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

  /// A request has changed an order, so the stream has to speak.
  void expect_report(std::uint64_t token);

  /// Checks that the stream keeps nothing to itself. True: there is work.
  [[nodiscard]] bool check_stream();

  [[nodiscard]] bool is_announced() const noexcept { return core_.is_reconciled; }

  [[nodiscard]] marker_sender& markers() noexcept { return markers_; }

  [[nodiscard]] list_reader& lists() noexcept { return lists_; }

  [[nodiscard]] unlogged_orders& unlogged() noexcept { return unlogged_; }

private:
  /// The trades of a combination's order, which wait for their legs: a fill is published once, with its whole fee.
  struct held_trades {
    orders::errand asked;
    order_news answer;
    std::int64_t legs_from_ms = 0; // the time of the trade whose legs were last sought
  };

  void seek_legs(held_trades held);
  void ask_for_legs();
  bool conclude_proven();
  void watch_reports(bool is_last_look);
  void ask_questions();
  void cancel_unwanted();
  void answered(const orders::errand& asked, const order_news& news);
  void on_list_learned(const list_reader::answer& list);
  [[nodiscard]] open_order_poll* shared_poll() const;

  gate_core& core_;
  ledger_writer& writer_;
  unlogged_orders unlogged_{core_};
  marker_sender markers_{core_, unlogged_};
  rollback_checker rollback_{core_, writer_, markers_};
  order_restorer restorer_;
  cancel_queue& cancels_;
  std::map<std::uint64_t, orders::errand> asked_;   // by token; bounded by care_limits::under_way_max
  std::deque<held_trades> legs_due_;                // their errands are still under way, which bounds both
  std::map<std::uint64_t, held_trades> legs_asked_; // by token
  std::vector<std::uint64_t> doubted_before_;       // orders, when the connection began
  base::time_point watches_until_{};
  std::set<std::string> denied_stops_; // the instruments in which a stop was given up without a report of its end
  stream_watch stream_;
  list_reader lists_;
  bool stream_doubted_ = false; // found muted, and it has not spoken since
  process::timer timer_;
  process::timer report_timer_;
  bool watches_reports_ = false;
};

} // namespace cafnode::session::gate
