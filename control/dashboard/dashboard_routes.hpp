#pragma once

#include "control/api_call.hpp"
#include "control/dashboard/dashboard_service.hpp"
#include "control/dashboard/page_logins.hpp"

#include <memory>

namespace cafnode::control {

/// What the dashboard's routes know beside their call.
struct dashboard_context {
  const std::shared_ptr<dashboard_service>& service;
  page_logins& logins;
  const access_rules& rules; // with the caller's session, if it has one
  bool has_session;
};

/// Answers a request for a file of the page, which anybody may have. False: the path is none of the page's.
[[nodiscard]] bool serve_page(const api_call& call);

/// Browsers cannot set headers on a WebSocket. This takes a subprotocol `bearer.HEX` for the Authorization header.
void adopt_protocol_token(net::http_request& request);

} // namespace cafnode::control
