#pragma once

#include "runtime/net/http_server.hpp"

#include <optional>
#include <string_view>
#include <vector>

/// What a server checks in a request before it upgrades it. Pure.
namespace cafnode::net {

/// The response for a request that is no WebSocket handshake (RFC 6455, 4.2.1); none if it is one.
[[nodiscard]] std::optional<http_response> why_no_websocket(const http_request& request);

/// The entries of a comma-separated header, without blanks. They point into `field`.
[[nodiscard]] std::vector<std::string_view> header_entries(std::string_view field);

/// Whether `wanted` is one of those entries, in either case.
[[nodiscard]] bool lists_entry(std::string_view field, std::string_view wanted);

/// False if a browser sent the request for a page of another host or port. Programs send no Origin, and pass.
[[nodiscard]] bool is_same_origin(const http_request& request);

} // namespace cafnode::net
