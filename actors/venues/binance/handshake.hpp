#pragma once

#include "actors/venues/binance/listen_key.hpp"
#include "actors/venues/rest/setup_steps.hpp"

namespace cafnode::binance {

/// The way of a connection with a login from `open` to `resumed`: the exchange's time, then the check of the account;
/// beside them the listen key, then the dial of the private lane.
class handshake {
public:
  handshake(rest_client& rest, listen_key& key) : rest_{rest}, link_{rest.link()}, key_{key} {}

  void start();
  void on_stream_open();

  /// The private lane could not be dialed. The next `tick` tells that.
  void on_stream_missing() noexcept { is_stream_missing_ = true; }

  void tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  [[nodiscard]] bool has_stream() const noexcept { return has_stream_; }

  /// There is no login: each request is signed. So this holds once the check of the account has passed, failed for a
  /// reason that is not the key, or is late.
  [[nodiscard]] bool is_logged_in() const noexcept { return is_logged_in_; }

  [[nodiscard]] std::string why_no_orders() const { return steps_.why_no_orders(); }

  /// How many REST requests it takes.
  [[nodiscard]] std::int64_t requests() const noexcept { return link_.trades() ? 3 : link_.has_login() ? 2 : 0; }

private:
  void on_time(const rest_outcome& answer);
  void check_account();
  void on_account(const rest_outcome& answer);
  void fail(std::string_view step, const venues::request_failed& failure);
  void log_in();
  void tell_if_done();

  rest_client& rest_;
  connection& link_;
  listen_key& key_;
  venues::rest::setup_steps steps_{link_};
  std::optional<base::time_point> goes_on_at_; // without the answer for which the login waits
  bool has_asked_for_account_ = false;
  bool is_logged_in_ = false;
  bool has_stream_ = false;
  bool is_stream_missing_ = false;
  bool is_done_ = false;
};

} // namespace cafnode::binance
