#pragma once

#include "actors/venues/binance/listen_key.hpp"

namespace cafnode::binance {

/// The way of a connection with a login from `open` to `resumed`: the exchange's time, then the check of the account;
/// beside them the listen key, then the dial of the private lane.
class handshake {
public:
  handshake(rest_client& rest, listen_key& key) : rest_{rest}, link_{rest.link()}, key_{key} {}

  void start();
  void on_stream_open();

  [[nodiscard]] bool has_stream() const noexcept { return has_stream_; }

  [[nodiscard]] bool is_done() const noexcept { return is_checked_ && (has_stream_ || !link_.trades()); }

  /// How many REST requests it takes.
  [[nodiscard]] std::int64_t requests() const noexcept { return link_.trades() ? 3 : link_.has_login() ? 2 : 0; }

private:
  void on_account(const rest_outcome& answer);
  void tell_if_done();

  rest_client& rest_;
  connection& link_;
  listen_key& key_;
  bool is_checked_ = false;
  bool has_stream_ = false;
};

} // namespace cafnode::binance
