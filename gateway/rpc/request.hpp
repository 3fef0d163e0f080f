#pragma once

#include "gateway/rpc/json.hpp"

#include <optional>
#include <string>

namespace cafnode::gateway {

inline constexpr std::size_t request_bytes_max = std::size_t{64} << 10U;
inline constexpr std::size_t request_depth_max = 8;
inline constexpr std::size_t request_id_bytes_max = 256;

/// The codes that JSON-RPC 2.0 defines.
namespace rpc_code {
inline constexpr int parse_error = -32700;
inline constexpr int invalid_request = -32600;
inline constexpr int unknown_method = -32601;
inline constexpr int invalid_params = -32602;
} // namespace rpc_code

struct rpc_error {
  int code = 0;
  std::string message;
  std::string data{}; // JSON; may be empty
};

/// A result as JSON, or an error.
using rpc_reply = base::result<std::string, rpc_error>;

struct rpc_request {
  std::string id; // JSON, as it came; empty: there is none
  std::string method;
  json params;
  std::string fault; // why it is no request; empty: it is one
};

[[nodiscard]] rpc_request read_request(json message);

/// `more` is members of the response's own, each after a comma.
[[nodiscard]] std::string response_text(std::string_view id, const rpc_reply& reply, std::string_view more = {});

/// Up to the value of "params", which the caller writes before it closes the object.
[[nodiscard]] json_writer begin_notification(std::string_view method);

} // namespace cafnode::gateway
