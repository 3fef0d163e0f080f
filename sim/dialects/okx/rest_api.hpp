#pragma once

#include "sim/dialects/common/cancel_timers.hpp"
#include "sim/dialects/okx/algo_gateway.hpp"
#include "sim/dialects/okx/order_gateway.hpp"

namespace cafnode::sim::okx {

/// OKX's REST endpoints. `code` tells how a request went; the HTTP status follows from it.
class rest_api {
public:
  rest_api(host_services& host, backend& exchange, access_control& access, order_gateway& orders, cancel_timers& timers)
      : host_{host}, exchange_{exchange}, access_{access}, orders_{orders}, timers_{timers} {}

  void on_call(client& from, const http_call& call);

  struct endpoint;

private:
  void serve_orders(client& from, const http_call& call, const endpoint& route, const std::string& account);
  void serve(client& from, const http_call& call, const endpoint& route, const std::string& account);

  host_services& host_;
  backend& exchange_;
  access_control& access_;
  order_gateway& orders_;
  cancel_timers& timers_;
  algo_gateway algos_{host_, exchange_, access_};
};

} // namespace cafnode::sim::okx
