#pragma once

#include "actors/venues/okx/cancel_timer.hpp"
#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/okx/decode_rest.hpp"
#include "actors/venues/okx/instrument_codes.hpp"
#include "actors/venues/rest/setup_steps.hpp"
#include "actors/venues/rest/step_timer.hpp"

namespace cafnode::okx {

/// The way of a connection with a login from `open` to `resumed`, in three round trips: the exchange's time beside the
/// instruments; the login beside the check of the account; the subscription beside the cancel timer.
class handshake {
public:
  /// After so many requests for the account's settings, a failure counts as that of a step.
  static constexpr int checks_max = 20;

  handshake(rest_client& rest, instrument_codes& codes, cancel_timer& timer)
      : rest_{rest}, link_{rest.link()}, codes_{codes}, timer_{timer} {}

  void start();

  /// An event "login", "subscribe" or "error", before the connection is resumed.
  void on_event(const frame_head& head);
  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept {
    return sooner(sooner(deadline_.next_due(), check_due_), sooner(login_due_, steps_.next_due()));
  }

  [[nodiscard]] bool is_done() const noexcept { return step_ == step::done; }

  [[nodiscard]] bool is_logged_in() const noexcept { return step_ > step::login; }

  [[nodiscard]] std::string why_no_orders() const { return steps_.why_no_orders(); }

  /// How many REST requests it takes.
  [[nodiscard]] std::int64_t requests() const;

private:
  enum class step : std::uint8_t { time, login, checks, done };

  void on_time(const rest_outcome& answer);
  void log_in();
  void on_logged_in();
  void check_account();
  void on_account(const rest_outcome& answer, base::time_point asked);
  void take_account(const account_row& account);
  void take_trade_mode(const account_row& account);
  void finish_if_done();

  rest_client& rest_;
  connection& link_;
  instrument_codes& codes_;
  cancel_timer& timer_;
  step step_ = step::time;
  venues::rest::setup_steps steps_{link_};
  venues::rest::step_timer deadline_;
  std::optional<base::time_point> login_due_; // it does not wait longer for the time
  base::time_point begun_{};
  std::optional<base::time_point> check_due_; // it waits for its turn to ask, or for another connection's answer
  bool is_vouched_for_ = false;               // by an answer from just before it began
  int checks_ = 0;
};

} // namespace cafnode::okx
