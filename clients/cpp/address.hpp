#pragma once

#include "clients/cpp/error.hpp"

#include <string_view>

namespace cafnode::strategy {

/// Where a node serves the strategy API.
struct node_address {
  bool uses_tls = false;
  std::string host; // without brackets
  std::string port;
  std::string path;
  std::string authority; // the host and the port, as a URL has them

  [[nodiscard]] std::string url() const { return (uses_tls ? "wss://" : "ws://") + authority + path; }
};

[[nodiscard]] bool is_loopback(std::string_view host);

/// From HOST, HOST:PORT or a URL. Without a scheme, TLS is used off loopback.
[[nodiscard]] outcome<node_address> parse_address(std::string_view typed);

} // namespace cafnode::strategy
