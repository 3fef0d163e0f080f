#pragma once

#include "gateway/gateway_context.hpp"
#include "runtime/net/http_server.hpp"

namespace cafnode::gateway {

/// Asks the exchanges for the margin, positions and funding that risk::account_board wants now.
void read_accounts(gateway_context& context);

/// Answers `POST /api/v1/leverage` of the control API.
void answer_leverage(gateway_context& context, const net::http_request& request,
                     const std::shared_ptr<net::http_reply>& reply);

} // namespace cafnode::gateway
