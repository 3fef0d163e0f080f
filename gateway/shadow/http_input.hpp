#pragma once

#include "gateway/rpc/credentials.hpp"
#include "gateway/rpc/json.hpp"
#include "runtime/net/http_server.hpp"

namespace cafnode::gateway {

// What an HTTP request in Deribit's API says. Pure.

/// With the types that the same parameters have in JSON.
[[nodiscard]] json params_of_query(const std::vector<std::pair<std::string, std::string>>& query);

/// By the Authorization header: `deri-hmac-sha256`, `Bearer` or `Basic`. Null: it has none.
[[nodiscard]] login_result check_authorization(const risk::rule_book& rules, const net::http_request& request,
                                               std::int64_t now_ms);

} // namespace cafnode::gateway
