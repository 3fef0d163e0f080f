#pragma once

#include "actors/orders/caretaker.hpp"
#include "actors/session/gate_policy.hpp"
#include "actors/session/messages.hpp"
#include "actors/session/order_messages.hpp"
#include "actors/session/session_context.hpp"
#include "actors/session/stream_watch.hpp"
#include "runtime/process/process_base.hpp"

#include <caf/response_promise.hpp>

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>

namespace cafnode::orders {

struct position_finding;

} // namespace cafnode::orders

namespace cafnode::session {

/// The one way in for orders of a connection: rate budget, cap on what is unanswered, the ledger; and what became of
/// them. Nothing reaches the exchange past it. What decides is elsewhere: the ledger (what is known of each order), the
/// caretaker (what has to be found out, cancelled and placed again, and when) and the policy (what may be sent now).
///
/// Accepts: place_order, edit_order, cancel_order (requests, from anybody); begin_reconcile, orders_allowed,
///          order_news, news_ended, limits_changed (from the client); orders_kept (from the journal); orders_held,
///          look_now (from operators).
/// Sends:   gate_up, order_command, reconcile_waits, reconciled, private_stream_muted (to the client); order_outcome
///          (answers).
/// Stops:   when asked, after the answers that are still awaited; safe to kill: the next one finds everything out anew.
class order_gate final : public process::process_base {
public:
  order_gate(caf::actor_config& config, std::shared_ptr<session_context> context);

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  /// An order, an edit or a cancel whose answer is awaited.
  struct awaited {
    enum class what { place, edit, cancel } what = what::place;
    std::string label;
    std::uint64_t intent = 0;
    std::optional<caf::response_promise> promise{}; // none: the gate does it by itself
    std::optional<orders::errand> errand{};         // of the caretaker, which waits for its end
    std::uint64_t record = 0;                       // that has to be kept before its user hears of it
    bool ended_wish = false;                        // of a cancel: before it the order was wanted
    bool acknowledged = false;                      // the exchange has answered, and not said yet what it did
    process::timer report_timer{};
  };

  using awaited_requests = std::map<std::uint64_t, awaited>;

  /// An order, an edit or a cancel on its way in.
  struct order_wish {
    std::variant<place_order, edit_order, cancel_order> wanted;
    caf::response_promise promise;
    base::moment asked;
    std::shared_ptr<void> shown{}; // with this it is known that its order waits
  };

  // -- requests: order_gate_requests.cpp -----------------------------------------------------------------------------
  caf::response_promise on_order(order_wish wish);
  [[nodiscard]] bool is_too_old(const order_wish& wish) const;
  caf::response_promise on_cancel(order_wish wish);
  bool take_back(const std::string& id, caf::response_promise promise);
  void serve_line();
  void turn_away(const order_wish& wish, gate_verdict why) const;
  [[nodiscard]] gate_verdict admit(const order_wish& wish, base::time_point at);
  void go_on_waiting(base::time_point at);
  [[nodiscard]] base::time_point waits_until(const order_wish& wish) const;
  [[nodiscard]] bool may_decide();
  [[nodiscard]] std::int64_t valid_until_ms(const base::moment& asked) const;
  void send(const place_order& wanted, const order_wish& wish);
  void send(const edit_order& wanted, const order_wish& wish);
  void send(const cancel_order& wanted, const order_wish& wish);
  [[nodiscard]] bool is_again(const order_wish& wish) const;
  void allow(bool allowed);
  void command(awaited request, std::variant<venues::order_request, venues::edit_request, cancel_by_id> what,
               bool leaves_ahead = false);
  static caf::response_promise refuse(caf::response_promise promise, std::string text);

  // -- answers: order_gate.cpp ---------------------------------------------------------------------------------------
  void on_news(const order_news& news);
  void after_news();
  void settle(awaited request, const order_news& news);
  bool want_no_more(std::uint64_t intent, std::string why = {});
  void want_after_all(const awaited& refused);
  void settle_acceptance(awaited& request, const venues::order_accepted& accepted);
  void settle_failure(awaited& request, const venues::request_failed& failed);
  void tell_given_up(const awaited& request, const std::string& why);
  void take_refusal(const awaited& request, const venues::request_failed& failed);
  void finish(awaited& request, order_outcome answer);
  [[nodiscard]] awaited take_awaited(awaited_requests::iterator at);
  void unasked(const order_news& news);
  [[nodiscard]] order_outcome outcome_of(std::uint64_t intent, const std::string& label, session::outcome what) const;

  // -- what the ledger learns: order_gate_ledger.cpp -----------------------------------------------------------------
  orders::applied apply(const orders::command::any& what);
  bool learn(const venues::order_report& report, std::string_view source, std::int64_t asked_ms = 0);
  void learn(const venues::fill_report& fill);
  void doubt(const std::string& label, const std::string& why);
  void conclude(const orders::command::any& proven);
  void tell_alarm(const orders::applied& taken, const venues::order_report& report);

  // -- what waits for the journal: order_gate_kept.cpp ---------------------------------------------------------------
  struct kept_answer {
    caf::response_promise promise;
    order_outcome outcome;
    std::uint64_t cancelled = 0; // the intent; 0: it was no cancel
  };

  using unkept = std::variant<order_command, notice, kept_answer>;

  void once_kept(std::uint64_t record, unkept what);
  void carry_out(unkept what);
  void tell(notice news);
  void deliver(kept_answer answer) const;
  void on_kept();
  void wait_for_journal();
  void give_up_journal();
  [[nodiscard]] session_context::untold_fills end_unkept(const char* why);
  void end_if_idle();

  // -- answers that are no more than an acknowledgement: order_gate_acknowledged.cpp ---------------------------------
  void acknowledge(awaited_requests::iterator at, const venues::order_acknowledged& taken);
  void settle_reported();
  [[nodiscard]] std::optional<order_outcome> reported(const awaited& request) const;
  void on_unreported(std::uint64_t token);
  void on_news_ended();
  void give_up_report(awaited_requests::iterator at, std::string_view why);

  // -- errands: order_gate_errands.cpp -------------------------------------------------------------------------------
  void begin_reconciliation();
  void attend();
  void run_errands();
  void ask_questions();
  void cancel_unwanted();
  void place_again();
  [[nodiscard]] bool is_lost_for_long(const orders::intent& one) const;
  void give_up(const orders::intent& one);
  void answered(const orders::errand& asked, const order_news& news);
  void listed(const orders::errand& asked, const venues::orders_listed& orders);
  void doubt_unlisted(const venues::orders_listed& orders);
  void tell_reconciled();
  void look();

  // -- the account's positions: order_gate_positions.cpp --------------------------------------------------------------
  void compare_positions();
  void hurry_positions();
  void on_positions(const order_news& news);
  void tell_position(const orders::position_finding& found);
  void learn_found_trades();

  // -- orders that a predecessor in a pool has left no record of: order_gate_sweep.cpp --------------------------------
  void sweep();
  void on_swept(const order_news& news);
  bool name_stray(const place_order& wanted);
  [[nodiscard]] bool is_bygone(const std::string& label) const;

  void on_held(orders_held asked);
  void refresh_counters();

  [[nodiscard]] const orders::ledger& book() const noexcept { return context_->orders->book(); }

  [[nodiscard]] std::uint64_t next_token() { return ++context_->last_token; }

  std::shared_ptr<session_context> context_;
  gate_policy policy_;
  orders::caretaker care_;
  bool allowed_ = false;           // the connection is live
  base::lease lease_;              // under which the latest order or edit was decided, by the steady clock
  bool announced_ = true;          // the client knows that all was found out, or has not asked yet
  std::deque<order_wish> cancels_; // wait for the budget, before the line; at most in_flight_max
  std::deque<order_wish> line_;    // waits for the budget; with what is unanswered at most in_flight_max
  process::timer line_timer_;
  awaited_requests awaited_;                      // bounded by the policy's in_flight_max and the client's own bound
  std::size_t acknowledged_ = 0;                  // of them
  std::map<std::uint64_t, orders::errand> asked_; // questions; bounded by care_limits::under_way_max
  std::deque<std::pair<std::uint64_t, unkept>> unkept_; // by the record that has to be kept before
  bool waits_for_journal_ = false;
  std::uint64_t told_ = 0; // the number of the last fill that was told
  process::timer journal_timer_;
  std::vector<std::uint64_t> doubted_before_; // intents, when the connection began
  std::size_t foreign_ = 0;                   // orders in the latest list
  std::uint64_t positions_asked_ = 0;         // the token of a question; 0: none is under way

  struct {
    std::uint64_t token = 0;         // of the question that is under way
    std::int64_t listed_ms = 0;      // when the open orders were listed
    std::size_t instruments = 0;     // whose trades are all known
    std::int64_t trades_from_ms = 0; // of the next one
    process::timer timer;
  } sweep_;

  bool attends_ = false;
  stream_watch stream_;
  bool stream_doubted_ = false; // found muted, and it has not spoken since
  process::timer look_timer_;
  process::timer positions_timer_;
  process::timer errand_timer_;
  std::optional<caf::error> stopping_;
  process::timer drain_timer_;
};

} // namespace cafnode::session
