#pragma once

#include "sim/dialects/okx/order_gateway.hpp"
#include "sim/dialects/okx/public_streams.hpp"

namespace cafnode::sim::okx {

/// The requests of /ws/v5/private, /ws/v5/public and /ws/v5/business, which has orders-algo and the candles.
class socket_api {
public:
  socket_api(host_services& host, backend& exchange, access_control& access, order_gateway& orders,
             public_streams& market)
      : host_{host}, exchange_{exchange}, access_{access}, orders_{orders}, market_{market} {}

  /// Null, and refused, for another path or an address that dials too often.
  [[nodiscard]] std::unique_ptr<socket_session> open(client& from, const http_call& call);

  void on_message(client& from, std::string_view text);

  /// Sends notice 64008, and closes the socket after `span`.
  void announce_close(client& one, std::chrono::milliseconds span);

private:
  /// What an answer repeats of its request.
  struct request_head {
    std::string op;
    std::string id;
  };

  void ping(client& from);
  void log_in(client& from, const request_head& head, const params& request);
  void order_request(client& from, const request_head& head, params& request, std::string_view method);
  void change_subscriptions(client& from, const request_head& head, const params& request);
  [[nodiscard]] api_status check(const session& state, const subscription& wanted) const;
  void subscribe(client& from, const subscription& wanted);
  void answer(client& to, const request_head& head, std::string_view event, std::string_view members);
  void refuse(client& to, const request_head& head, const api_status& why);
  void close_after(const client& one, std::chrono::milliseconds span, int code, std::string_view reason);

  host_services& host_;
  backend& exchange_;
  access_control& access_;
  order_gateway& orders_;
  public_streams& market_;
};

} // namespace cafnode::sim::okx
