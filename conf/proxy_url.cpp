#include "conf/proxy_url.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"
#include "runtime/base/spelling.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

namespace cafnode::conf {

namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 5> usual_ports{
    {{"socks5", "1080"}, {"socks5h", "1080"}, {"http", "80"}, {"https", "443"}, {"direct", ""}}};

bool is_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// A `%` without two hex digits stands for itself.
std::string percent_decoded(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto digits = text.substr(i + 1, 2);
    const auto* end = digits.data() + digits.size();
    unsigned char byte = 0;
    const bool is_escape =
        text[i] == '%' && digits.size() == 2 && std::from_chars(digits.data(), end, byte, 16).ptr == end;
    out += is_escape ? static_cast<char>(byte) : text[i];
    i += is_escape ? 2 : 0;
  }
  return out;
}

/// HOST:PORT:USER:PASSWORD, unless an `@` says that the login comes first.
std::optional<proxy_url> split_login_last(std::string_view text, bool has_scheme) {
  constexpr auto none = std::string_view::npos;
  const auto first = text.find(':', text.starts_with('[') ? text.find(']') : 0);
  const auto second = first == none ? none : text.find(':', first + 1);
  const auto third = second == none ? none : text.find(':', second + 1);
  if (third == none || !is_digits(text.substr(first + 1, second - first - 1)))
    return std::nullopt;
  if (const auto at = text.find('@'); at != none) {
    const bool ends_in_port = text.rfind(':') > text.rfind('@') && is_digits(text.substr(text.rfind(':') + 1));
    const bool begins_with_host = text.find_first_of(".[") < first && at > third;
    if ((has_scheme || ends_in_port) && !begins_with_host)
      return std::nullopt;
  }
  auto place = split_host_port(text.substr(0, second));
  return proxy_url{{},
                   std::move(place.host),
                   std::move(place.port),
                   std::string{text.substr(second + 1, third - second - 1)},
                   std::string{text.substr(third + 1)}};
}

proxy_url split_login_first(std::string_view text) {
  proxy_url parts;
  if (const auto at = text.rfind('@'); at != std::string_view::npos) {
    const auto colon = std::min(at, text.find(':'));
    parts.username = percent_decoded(text.substr(0, colon));
    parts.password = percent_decoded(text.substr(0, at).substr(std::min(at, colon + 1)));
    text.remove_prefix(at + 1);
  }
  text.remove_suffix(text.ends_with('/') ? 1 : 0);
  auto place = split_host_port(text);
  parts.host = std::move(place.host);
  parts.port = std::move(place.port);
  return parts;
}

/// HOST:PORT@USER:PASSWORD. Read the other way round, it would show the login as a host and a port.
bool has_host_before_login(const proxy_url& parts, bool has_scheme) {
  constexpr std::size_t port_digits_max = 5;
  if (!is_digits(parts.password) || parts.password.size() > port_digits_max)
    return false;
  const bool is_bare_word = parts.host.find_first_of(".:") == std::string::npos && parts.host != "localhost";
  return is_address(parts.username) || (!has_scheme && is_bare_word && parts.username.find('.') != std::string::npos);
}

} // namespace

base::result<proxy_url, std::string> split_proxy_url(std::string_view text) {
  constexpr std::string_view separator = "://";
  text = base::trim_blanks(text);
  const auto colon = text.find(':');
  const bool has_scheme = colon != std::string_view::npos && text.substr(colon).starts_with(separator);
  const auto scheme = has_scheme ? base::to_lower(text.substr(0, colon)) : std::string{};
  const auto* known = std::ranges::find_if(usual_ports, [&scheme](const auto& each) { return each.first == scheme; });
  if (has_scheme && known == usual_ports.end())
    return base::failure{std::string{"does not begin with socks5://, http:// or https://"}};
  text.remove_prefix(has_scheme ? colon + separator.size() : 0);
  const auto login_last = split_login_last(text, has_scheme);
  auto parts = login_last.value_or(split_login_first(text));
  if (!login_last && has_host_before_login(parts, has_scheme))
    return base::failure{std::string{"seems to have its host before the '@', where the login belongs"}};
  if (parts.host.empty())
    return base::failure{std::string{"has no host"}};
  if ((parts.host + parts.port).find_first_of("/?# ") != std::string::npos)
    return base::failure{std::string{"has more than a host and a port"}};
  parts.scheme = scheme;
  if (parts.port.empty() && has_scheme)
    parts.port = known->second;
  return parts;
}

} // namespace cafnode::conf
