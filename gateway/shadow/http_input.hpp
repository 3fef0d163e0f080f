#pragma once

#include "gateway/rpc/credentials.hpp"
#include "gateway/rpc/request.hpp"
#include "runtime/net/http_server.hpp"

namespace cafnode::gateway {

// What a request in Deribit's API says. Pure.

/// Of a frame or a body. `method_of_path` stands in for a method that it lacks.
[[nodiscard]] rpc_request read_shadow_request(std::string_view text, std::string_view method_of_path = {});
/// The parameters of a query get the types that they have in JSON.
[[nodiscard]] rpc_request read_http_request(const net::http_request& request);

/// Whether its Authorization header is `Bearer`.
[[nodiscard]] bool has_token(const net::http_request& request);
/// By the Authorization header: `deri-hmac-sha256`, `Bearer` or `Basic`. Null: it has none.
[[nodiscard]] login_result check_authorization(const risk::rule_book& rules, const net::http_request& request,
                                               std::int64_t now_ms);

} // namespace cafnode::gateway
