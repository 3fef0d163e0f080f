#include "conf/endpoint_url.hpp"

#include "runtime/base/spelling.hpp"

namespace cafnode::conf {

url_parts split_host_port(std::string_view text) {
  url_parts parts;
  const auto colon = text.rfind(':');
  const bool has_port = colon != std::string_view::npos && colon > 0 && colon + 1 < text.size() &&
                        (text[colon - 1] == ']' || text.find(':') == colon);
  if (has_port) {
    parts.port = text.substr(colon + 1);
    text = text.substr(0, colon);
  }
  parts.host = text.starts_with('[') && text.ends_with(']') ? text.substr(1, text.size() - 2) : text;
  return parts;
}

base::result<url_parts, std::string> split_websocket_url(std::string_view text) {
  constexpr std::string_view separator = "://";
  text = base::trim_blanks(text);
  const auto scheme_end = text.find(separator);
  const auto scheme = base::to_lower(text.substr(0, scheme_end));
  if (scheme_end == std::string_view::npos || (scheme != "ws" && scheme != "wss"))
    return base::failure{std::string{"does not begin with wss:// or ws://"}};
  text.remove_prefix(scheme_end + separator.size());
  const auto authority = text.substr(0, text.find_first_of("/?"));
  if (authority.find('@') != std::string_view::npos)
    return base::failure{std::string{"has a user or a password, which belong in auth"}};
  if (text.find_first_of("# \t") != std::string_view::npos)
    return base::failure{std::string{"has a blank or a '#'"}};
  auto parts = split_host_port(authority);
  parts.tls = scheme == "wss";
  if (parts.port.empty())
    parts.port = parts.tls ? "443" : "80";
  text.remove_prefix(authority.size());
  parts.path = (text.starts_with('?') ? "/" : "") + std::string{text};
  return parts;
}

} // namespace cafnode::conf
