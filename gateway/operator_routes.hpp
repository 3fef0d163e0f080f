#pragma once

#include "gateway/gateway_context.hpp"
#include "runtime/net/http_server.hpp"

#include <memory>
#include <string>

namespace cafnode::gateway {

/// Answers the control API's routes about the gateway and market data. `url` is where clients reach the gateway.
void answer_operator(gateway_context& context, const std::string& url, const net::http_request& request,
                     const std::shared_ptr<net::http_reply>& reply);

/// Asks the other nodes in turn for the way to their gateways. Only that crosses the cluster's links.
[[nodiscard]] relay_finder make_relay_finder(const gateway_inputs& inputs);

} // namespace cafnode::gateway
