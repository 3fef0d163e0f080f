#pragma once

#include "actors/session/account_check.hpp"
#include "actors/session/client_path.hpp"
#include "actors/session/fault_sampler.hpp"
#include "actors/session/instrument_reader.hpp"
#include "actors/session/messages.hpp"
#include "actors/session/obstacle_watch.hpp"
#include "actors/session/phase.hpp"
#include "actors/session/session_context.hpp"
#include "actors/session/standby_connection.hpp"
#include "actors/session/write_permit.hpp"
#include "runtime/process/process_base.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::session {

/// Owns the sockets of one connection and the protocol machine of its exchange, from dial to close: one incarnation. It
/// ends when the first of them does, and its supervisor starts the next. HTTP requests of the machine end with it.
///
/// Accepts: runner_woken; manager_up, answer_heartbeat, send_probe, connection_silent (manager);
///          gate_up, reconcile_waits, reconciled, private_stream_muted, order_command, orders_drained,
///          stream_began (gate);
///          close_connection, settings_changed (operator); account_request (pools); orders_kept (journal);
///          clock_set_back (any client of its exchange).
/// Sends:   test_request_seen (manager); begin_reconcile, exits_allowed, stream_began, orders_allowed, order_news,
///          news_ended (gate); limits_changed (both).
/// Stops:   with peer_unavailable when the connection is lost or silent or gets no further in a phase, refused when the
///          exchange says no for good.
class exchange_client final : public process::process_base, private runner_listener {
public:
  exchange_client(caf::actor_config& config, std::shared_ptr<session_context> context);

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  // -- runner_listener ---------------------------------------------------------------------------------------------
  bool on_dialed() override;
  void on_input(const runner_input& input) override;
  void on_settled(const runner_input& input) override;
  void on_sent() override;
  void on_event(const venues::event& happened) override;
  void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;
  void on_closed(const net::close_info& info) override;
  std::optional<std::uint64_t> epoch_of(venues::request_id request) override;

  bool holds_epoch(std::uint64_t epoch) override { return permit_.holds(epoch); }

  std::function<bool()> permit_for(const venues::http_request& request) override;
  bool may_spend(const venues::credits& cost) override;
  bool may_write() override;
  bool trades(std::string_view instrument) override;
  bool stays_to_cancel(std::string_view why) override;

  // -- messages ------------------------------------------------------------------------------------------------------
  void on_clock_set_back(const clock_set_back& step);
  void on_manager_up(const caf::actor& manager);
  void on_gate_up(const caf::actor& gate);
  void on_reconciled(const reconcile_summary& summary);
  void on_command(const order_command& command);
  void on_stream_muted(const private_stream_muted& muted);
  void on_silent(base::duration quiet);
  void on_settings_changed();
  bool on_account_request(const account_request& request);

  // -- what the machine emits ----------------------------------------------------------------------------------------
  void handle(const venues::stage_reached& reached);
  void handle(const venues::test_requested&);
  void handle(const venues::heartbeat_acknowledged& acknowledged);
  void handle(const venues::subscription_missing& missing);
  void handle(const venues::platform_changed& changed);
  void handle(const venues::protocol_fault& fault);
  void handle(const venues::upkeep_failed& failed);

  void handle(const venues::connection_ending& ending);

  void handle(const venues::instruments_listed&) {}

  void handle(const venues::balances_listed&) {}

  void handle(const venues::read_answered& answer);

  void handle(const venues::cancel_counted& counted);

  void handle(const venues::heartbeat_seen&) {}
  template<class Answer>

  requires requires(const Answer& answer) { answer.request; }

  void handle(const Answer& answer);
  void handle(const venues::order_updated& updated);
  void handle(const venues::filled& filled);

  void handle(const venues::edit_failed& failed) { tell_gate({0, failed}); }

  void handle(const venues::rate_reported& told);
  void handle(const venues::cancel_timer_set& timer);
  template<class MarketData>
  void handle(const MarketData& data);

  // -- the account's budget: exchange_client_setup.cpp --------------------------------------------------------------
  void wait_for_turn();
  void dial_once_noted(std::uint64_t record, base::time_point until);
  [[nodiscard]] bool has_machine();
  [[nodiscard]] bool is_held();
  [[nodiscard]] std::string refused(std::string_view text);
  [[nodiscard]] login_hold::who login_name() const;
  [[nodiscard]] std::string retry_now() const;
  [[nodiscard]] base::duration book_dials();
  void dial();
  [[nodiscard]] bool take_spare();
  void gave_socket(const std::string& to);
  [[nodiscard]] rate_budget::turn ask_turn();
  void settle_spending();

  // -- its proxy: exchange_client_lanes.cpp --------------------------------------------------------------------------
  [[nodiscard]] bool has_path();
  [[nodiscard]] bool redial();
  void watch_path();
  void change_path();
  void hand_over(std::string cause, const std::string& why);
  void renew_in_turn(const std::string& why, base::time_point at_latest);
  void settle_standby();
  void drop_standby();

  [[nodiscard]] runner_tools tools();
  [[nodiscard]] std::unique_ptr<recording::recorder> take_recorder();

  [[nodiscard]] bool has_links() const noexcept { return runner_ && !runner_->lanes().empty(); }

  // -- the exchange's instruments: exchange_client_instruments.cpp --------------------------------------------------
  void tend_instruments();
  void read_instruments();
  void on_instrument_link();
  void end_reading(const instrument_reader::outcome& how);
  void note_failure(const venues::request_failed& failed);

  void note_failure(const auto&) { obstacles_.note_service(); }

  // -- steps ---------------------------------------------------------------------------------------------------------
  void advance(phase to, std::string cause);

  void got_on() { got_on_at_ = now().steady; }

  void watch_phase(base::duration span);
  void on_phase_due();
  void find_siblings();
  [[nodiscard]] bool is_current() const;
  void ask_for_reconciliation();
  void on_logged_in();
  void on_set_up();
  void go_on_without_setup();
  void allow_exits();
  void show_what_is_missing();
  void answer_now(bool by_ourselves);
  void count_answer(base::moment at, base::duration span);
  void count_missed(base::moment at, base::duration late, std::string_view how);
  void count_unanswered(bool for_it);

  void tell_gate(order_news news);
  venues::request_id submit(const order_command& command);
  venues::request_id submit(const orders::question& question);
  void give_up(process::reason_code code, std::string cause, std::uint16_t close_code, std::string text,
               std::chrono::milliseconds retry_after = std::chrono::milliseconds{0}, std::uint16_t http_status = 0,
               bool at_home = false);
  [[nodiscard]] std::string at_peer(std::string_view text) const;
  void finish_stop();
  void finish_if_drained();

  std::shared_ptr<session_context> context_;
  connection_counters& counters_;
  write_permit permit_;
  std::uint64_t epoch_ = 0;      // of the command that the machine is writing
  std::uint64_t list_token_ = 0; // of the latest query for the open orders
  bool has_listed_ = false;      // one of those was answered
  bool is_submitting_ = false;   // that command is not in `tokens_` yet
  phase_track phase_;
  fault_sampler faults_;

  base::time_point machine_made_at_{};
  client_path path_;
  std::unique_ptr<machine_runner> runner_; // null until nothing holds the connection back
  obstacle_watch obstacles_{*this, *context_, path_, runner_};
  std::optional<standby_connection> standby_;
  process::timer path_timer_;
  process::timer standby_timer_;
  process::timer standby_tick_;
  process::timer ending_timer_;
  bool is_moving_ = false; // to another proxy or socket: it logs out, and its successor adopts the orders

  caf::actor manager_; // null while it is away: heartbeats are answered here
  caf::actor gate_;    // null while it is away
  watch_id manager_watch_ = 0;
  watch_id gate_watch_ = 0;
  std::optional<venues::live_settings> changed_early_; // before the machine was opened
  bool resumed_ = false;                               // the machine is asked about orders
  bool is_set_up_ = false;                             // and it has everything subscribed
  bool has_failed_step_ = false;                       // of its set-up
  bool awaits_stream_began_ = false;
  bool sends_exits_ = false; // although it is not live
  process::timer setup_timer_;
  process::timer exits_timer_;
  frame_role role_ = frame_role::news; // of the frame that is being read
  process::timer answer_timer_;
  caf::strong_actor_ptr deferring_self_; // until deferred work has run; a closure with it would be allocated
  base::time_point got_on_at_{};         // when something last happened in this phase
  process::timer phase_timer_;
  bool held_ = false;         // waits after a refusal of its predecessor
  process::timer turn_timer_; // until the next look at the budget, or until the turn is given back
  process::timer spare_timer_;
  std::string unfit_; // why the account's settings allow only cancels and exits; empty: they allow orders
  process::timer unfit_timer_;
  std::uint64_t deadline_record_ = 0;              // the latest that announces a deadline of a cancel timer
  base::time_point deadline_waits_since_{};        // since when such a record has not been durable
  std::optional<base::time_point> lease_fresh_at_; // when `may_write` last found the node's lease just renewed
  process::timer tick_timer_;

  struct gate_request {
    std::uint64_t token = 0;
    std::int64_t asked_ms = 0; // of a query, by the exchange's clock
    std::uint64_t epoch = 0;   // under which it was decided
    permission_check stopped{};
  };

  std::map<venues::request_id, gate_request> tokens_; // requests of the gate; bounded by the machine's pending_max
  bool is_reading_ = false;                           // it is this client's turn to read the instruments
  std::optional<instrument_reader> reader_;
  std::uint64_t reader_limit_ = 0; // bytes of one part, when the reader dialed
  process::timer instruments_timer_;
  std::pair<venues::request_id, account_request> account_request_; // the latest
  account_check account_;
  process::timer account_timer_;
  std::optional<reconcile_summary> held_summary_; // of a reconciliation that has ended before `account_` let it go live
  std::optional<caf::error> stopping_;
  bool closing_ = false;     // the stop has come as far as closing the link
  bool awaits_gate_ = false; // for the reports of requests that were only acknowledged
  process::timer drain_timer_;
};

} // namespace cafnode::session
