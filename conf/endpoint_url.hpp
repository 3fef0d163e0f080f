#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace cafnode::conf {

/// The parts of an address as text; the keys that they stand for check them.
struct url_parts {
  std::string host; // without brackets
  std::string port; // empty: none was given
  std::string path; // with its query; empty: none was given
  bool tls = false;
};

/// Splits `HOST`, `HOST:PORT`, `[IPV6]:PORT` or a bare IPv6 address.
[[nodiscard]] url_parts split_host_port(std::string_view text);

/// The entries of a list of addresses that has commas or spaces between them.
[[nodiscard]] std::vector<std::string> split_address_list(std::string_view list);

/// Splits `wss://HOST[:PORT][/PATH]` or `ws://...`; the port is 443 or 80 by default. The error is the rest of a
/// sentence, and never repeats the URL, which may hold a password.
[[nodiscard]] base::result<url_parts, std::string> split_websocket_url(std::string_view text);

/// Reads `HOST[:PORT]`, or a URL of HTTP or WebSocket without a path, whose port is 443 or 80 by default. The error is
/// the rest of a sentence. The name is left empty.
[[nodiscard]] base::result<host_override, std::string> parse_endpoint(std::string_view text);

/// Whether the scheme that the text begins with means TLS; none: it has no scheme that is known.
[[nodiscard]] std::optional<bool> scheme_has_tls(std::string_view text);

} // namespace cafnode::conf
