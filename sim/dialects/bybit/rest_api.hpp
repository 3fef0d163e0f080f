#pragma once

#include "sim/dialects/bybit/dcp.hpp"
#include "sim/dialects/bybit/order_gateway.hpp"

namespace cafnode::sim::bybit {

/// Bybit's REST endpoints. Every answer of a known one has status 200; `retCode` tells how it went.
class rest_api {
public:
  rest_api(host_services& host, backend& exchange, access_control& access, order_gateway& orders, dcp& protection)
      : host_{host}, exchange_{exchange}, access_{access}, orders_{orders}, dcp_{protection} {}

  void on_call(client& from, const http_call& call);

  struct endpoint;

private:
  void serve_private(client& from, const http_call& call, const endpoint& route, params given);
  void serve(const request_tag& tag, const endpoint& route, params given, std::string key, const allowance& limit);
  void respond(client& to, const admission& outcome, std::string_view result) const;

  host_services& host_;
  backend& exchange_;
  access_control& access_;
  order_gateway& orders_;
  dcp& dcp_;
};

} // namespace cafnode::sim::bybit
