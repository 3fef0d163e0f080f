#pragma once

#include "actors/session/gate/cancel_queue.hpp"
#include "actors/session/gate/marker_sender.hpp"
#include "actors/session/gate/order_restorer.hpp"
#include "actors/session/stream_watch.hpp"

#include <deque>
#include <set>
#include <span>

namespace cafnode::session::gate {

/// Carries out what the caretaker decides: it asks the exchange about orders in doubt, cancels what has to go, has
/// lost orders placed again, and tells the client when the connection may go live.
class reconciler {
public:
  reconciler(gate_core& core, ledger_writer& writer, in_flight_table& in_flight, edit_table& edits,
             cancel_queue& cancels)
      : core_{core},
        writer_{writer},
        in_flight_{in_flight},
        restorer_{core, writer, rollback_, in_flight, edits},
        cancels_{cancels} {}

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
  /// The socket has closed, so the rest of each long list is taken at once, ahead of what follows from the loss.
  void finish_lists();
  /// What the stream tells, and answers to an earlier gate.
  void take_unasked(const order_news& news);

  /// A request has changed an order, so the stream has to speak.
  void expect_report(std::uint64_t token);

  /// Checks that the stream keeps nothing to itself. True: there is work.
  [[nodiscard]] bool check_stream();

  [[nodiscard]] bool is_announced() const noexcept { return core_.is_reconciled; }

  [[nodiscard]] marker_sender& markers() noexcept { return markers_; }

  [[nodiscard]] unlogged_orders& unlogged() noexcept { return unlogged_; }

private:
  /// The trades of a combination's order, which wait for their legs: a fill is published once, with its whole fee.
  struct held_trades {
    orders::errand asked;
    order_news answer;
    std::int64_t legs_from_ms = 0; // the time of the trade whose legs were last sought
  };

  /// An answer with so many news that they are learned in slices. The ledger takes each row as it would take that of a
  /// list which has come a little later.
  struct long_list {
    orders::errand asked;
    venues::orders_listed orders;
    std::vector<std::size_t> rows; // of `orders`: those that may be news
    base::moment arrived;
    std::size_t learned = 0; // of `rows`
  };

  void seek_legs(held_trades held);
  void ask_for_legs();
  bool conclude_proven();
  void watch_reports(bool is_last_look);
  void ask_questions();
  void cancel_unwanted();
  void answered(const orders::errand& asked, const order_news& news);
  void take_list(const orders::errand& asked, const venues::orders_listed& orders);
  void learn_slice(std::size_t rows_max);
  void schedule_slice();
  /// Gives the rows that may be news.
  [[nodiscard]] std::vector<std::size_t> begin_list(const orders::errand& asked, const venues::orders_listed& orders);
  void learn_rows(const orders::errand& asked, const venues::orders_listed& orders, std::span<const std::size_t> rows,
                  base::moment arrived);
  void end_list(const orders::errand& asked, const venues::orders_listed& orders, base::moment arrived);
  [[nodiscard]] open_order_poll* shared_poll() const;
  void doubt_unlisted(const venues::orders_listed& orders, base::moment arrived);

  gate_core& core_;
  ledger_writer& writer_;
  in_flight_table& in_flight_;
  unlogged_orders unlogged_{core_};
  marker_sender markers_{core_, unlogged_};
  rollback_checker rollback_{core_, writer_, markers_};
  order_restorer restorer_;
  cancel_queue& cancels_;
  std::map<std::uint64_t, orders::errand> asked_;   // by token; bounded by care_limits::under_way_max
  std::deque<held_trades> legs_due_;                // their errands are still under way, which bounds both
  std::map<std::uint64_t, held_trades> legs_asked_; // by token
  std::deque<long_list> long_lists_;                // likewise
  std::vector<std::uint64_t> doubted_before_;       // orders, when the connection began
  std::size_t foreign_ = 0;                         // orders of others in the latest list
  std::int64_t listed_ms_ = 0;                      // of the latest list, by the exchange's clock
  base::time_point watches_until_{};
  std::set<std::string> denied_stops_; // the instruments in which a stop was given up without a report of its end
  stream_watch stream_;
  bool stream_doubted_ = false; // found muted, and it has not spoken since
  process::timer timer_;
  process::timer report_timer_;
  process::timer slice_timer_;
  bool watches_reports_ = false;
};

} // namespace cafnode::session::gate
