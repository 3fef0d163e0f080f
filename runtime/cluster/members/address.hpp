#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::cluster {

/// Where a node is reached.
struct host_and_port {
  std::string host; // a name or an address, without brackets
  std::uint16_t port = 0;

  [[nodiscard]] std::string text() const {
    return (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" + std::to_string(port);
  }
};

/// "tokyo-1.desk:7700", "10.0.0.7:7700" or "[::1]:7700"; none: it is no such thing, or its port is 0.
[[nodiscard]] inline std::optional<host_and_port> split_address(std::string_view text) {
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos)
    return std::nullopt;
  auto host = text.substr(0, colon);
  const bool has_brackets = host.starts_with('[') && host.ends_with(']');
  host = has_brackets ? host.substr(1, host.size() - 2) : host;
  std::uint16_t port = 0;
  const auto* end = text.data() + text.size();
  if (std::from_chars(text.data() + colon + 1, end, port).ptr != end || port == 0 || host.empty() ||
      host.find_first_of(has_brackets ? " /[]" : " /[]:") != std::string_view::npos)
    return std::nullopt;
  return host_and_port{std::string{host}, port};
}

} // namespace cafnode::cluster
