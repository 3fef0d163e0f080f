#pragma once

#include "actors/venues/bybit/rest_client.hpp"
#include "actors/venues/rest/setup_steps.hpp"
#include "actors/venues/rest/step_timer.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::bybit {

/// The way of a connection with a login from `open` to `resumed`, in three round trips: the exchange's time; the login
/// of each lane; the subscription beside the checks of the account.
class handshake {
public:
  explicit handshake(rest_client& rest) : rest_{rest}, link_{rest.link()} {}

  void start();
  void on_login(venues::lane from, const frame_head& head);
  void on_subscribed(const frame_head& head);
  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept {
    return sooner(sooner(timer_.next_due(), login_due_), steps_.next_due());
  }

  [[nodiscard]] bool is_logged_in() const noexcept { return step_ > step::login; }

  [[nodiscard]] std::string why_no_orders() const { return steps_.why_no_orders(); }

  /// After so long without a ping Bybit cancels the orders; zero: never.
  [[nodiscard]] std::chrono::seconds dcp_window() const noexcept { return dcp_window_; }

  /// How many REST requests it takes.
  [[nodiscard]] std::int64_t requests() const;

private:
  enum class step : std::uint8_t { time, login, subscription, done };

  void on_time(const rest_outcome& answer);
  void log_in();
  void subscribe();
  [[nodiscard]] std::vector<std::string> position_queries() const;
  void check_mode(const std::string& query);
  void on_dcp_info(const rest_outcome& answer);
  void await_frames();
  void finish_if_done();

  rest_client& rest_;
  connection& link_;
  step step_ = step::time;
  unsigned lanes_waiting_ = 0; // one bit for each
  venues::rest::setup_steps steps_{link_};
  std::optional<base::time_point> login_due_; // it does not wait longer for the time
  bool knew_time_ = false;                    // when it logged in
  venues::rest::step_timer timer_;
  std::chrono::seconds dcp_window_{0};
};

} // namespace cafnode::bybit
