#pragma once

#include "gateway/client_socket.hpp"
#include "runtime/net/http_server.hpp"

#include <map>
#include <memory>

namespace cafnode::gateway {

/// A WebSocket that speaks Deribit's API v2.
[[nodiscard]] std::shared_ptr<client_socket> make_shadow_socket(std::shared_ptr<gateway_context> context);

/// The same API over HTTP: `GET /api/v2/SCOPE/METHOD?query`, or a POST with a JSON-RPC body.
class shadow_http {
public:
  explicit shadow_http(gateway_context& context) : context_{context} {}

  void serve(const net::http_request& request, std::shared_ptr<net::http_reply> reply);

private:
  /// False: this caller floods.
  bool spend(const std::optional<risk::strategy_key>& key, std::int64_t cost);

  gateway_context& context_;
  std::map<std::string, base::token_bucket> rates_; // by key; the empty one is of all who have none
};

} // namespace cafnode::gateway
