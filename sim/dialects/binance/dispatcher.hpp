#pragma once

#include "sim/dialects/binance/endpoints.hpp"
#include "sim/dialects/binance/limits.hpp"
#include "sim/dialects/binance/order_gateway.hpp"

namespace cafnode::sim::binance {

/// One request over REST or the order socket. All its parameters are strings.
struct api_call {
  const endpoint& route;
  request_params given;
  credentials shown;
  reply_sender answer;
};

/// What both ways share: weight, key, window, faults and order count, in that order; then the gateway or a reader.
class dispatcher {
public:
  dispatcher(host_services& host, backend& exchange, request_limits& limits, user_streams& users,
             cancel_timers& countdowns)
      : host_{host},
        exchange_{exchange},
        limits_{limits},
        users_{users},
        countdowns_{countdowns},
        orders_{host, exchange, [&users] { users.publish(); }} {}

  void serve(client& from, api_call call);

private:
  [[nodiscard]] api_reply admit(client& from, api_call& call, request_tag& tag);
  [[nodiscard]] api_status check_window(api_call& call, const request_tag& tag);
  [[nodiscard]] api_reply refusal_by_fault(const client& from, const request_tag& tag);

  host_services& host_;
  backend& exchange_;
  request_limits& limits_;
  user_streams& users_;
  cancel_timers& countdowns_;
  order_gateway orders_;
};

} // namespace cafnode::sim::binance
