#include "conf/endpoint_url.hpp"

#include "conf/loopback.hpp"
#include "runtime/base/spelling.hpp"

#include <charconv>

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

std::vector<std::string> split_address_list(std::string_view list) {
  std::vector<std::string> all;
  for (auto from = list.find_first_not_of(", "); from != std::string_view::npos;) {
    const auto to = list.find_first_of(", ", from);
    all.emplace_back(list.substr(from, to - from));
    from = list.find_first_not_of(", ", to);
  }
  return all;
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

std::optional<bool> scheme_has_tls(std::string_view text) {
  const auto url = base::to_lower(base::trim_blanks(text));
  if (url.starts_with("https://") || url.starts_with("wss://"))
    return true;
  return url.starts_with("http://") || url.starts_with("ws://") ? std::optional{false} : std::nullopt;
}

base::result<host_override, std::string> parse_endpoint(std::string_view text) {
  text = base::trim_blanks(text);
  host_override out;
  if (const auto tls = scheme_has_tls(text)) {
    text.remove_prefix(text.find("//") + 2);
    out.port = *tls ? 443 : 80;
  }
  text.remove_suffix(text.ends_with('/') ? 1 : 0);
  if (text.find_first_of("/?@") != std::string_view::npos)
    return base::failure{std::string{"has more than a host and a port"}};
  const auto parts = split_host_port(text);
  constexpr std::string_view of_names = "abcdefghijklmnopqrstuvwxyz0123456789.-";
  const bool is_name = !parts.host.empty() && parts.host.size() <= 253 &&
                       base::to_lower(parts.host).find_first_not_of(of_names) == std::string::npos;
  if (!is_name && !is_address(parts.host))
    return base::failure{std::string{"is not a host"}};
  const auto* end = parts.port.data() + parts.port.size();
  if (const auto read = std::from_chars(parts.port.data(), end, out.port);
      !parts.port.empty() && (read.ec != std::errc{} || read.ptr != end || out.port == 0))
    return base::failure{std::string{"has a port that is not 1 to 65535"}};
  out.host = parts.host;
  return out;
}

} // namespace cafnode::conf
