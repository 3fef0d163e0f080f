#pragma once

#include "sim/dialects/binance/dispatcher.hpp"
#include "sim/dialects/binance/session.hpp"

namespace cafnode::sim::binance {

/// The socket /ws-fapi/v1: one JSON request in each frame, each with one answer.
class order_socket {
public:
  order_socket(host_services& host, request_limits& limits, dispatcher& calls)
      : host_{host}, limits_{limits}, calls_{calls} {}

  /// Null: the address has no weight left for the dial, and has been told so.
  [[nodiscard]] std::unique_ptr<session> open(client& from, const http_call& call);
  void on_message(client& from, std::string_view text);

  /// An error with the id null.
  void refuse(client& to, const api_status& why) { answer(to, "null", false, {why}); }

private:
  [[nodiscard]] bool has_lost_its_key(client& from);
  [[nodiscard]] bool ignores_ping(client& from, std::string_view method);
  [[nodiscard]] std::string encode_limits(const limit_counts& used) const;
  void answer(client& to, const std::string& id, bool with_limits, const api_reply& reply);

  host_services& host_;
  request_limits& limits_;
  dispatcher& calls_;
};

} // namespace cafnode::sim::binance
