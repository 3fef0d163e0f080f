#include "clients/cpp/address.hpp"

#include "runtime/base/spelling.hpp"

#include <algorithm>
#include <charconv>

namespace cafnode::strategy {

namespace {

constexpr auto nowhere = std::string_view::npos;
constexpr std::string_view usual_port = "7610";

bool is_port(std::string_view text) {
  std::uint16_t port = 0;
  const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), port);
  return fault == std::errc{} && end == text.data() + text.size() && port != 0;
}

/// False: the authority is no HOST, HOST:PORT or [ADDRESS]:PORT.
bool split_authority(node_address& into) {
  const std::string_view whole = into.authority;
  const bool has_brackets = whole.starts_with('[');
  const auto end = std::min(whole.find(has_brackets ? ']' : ':'), whole.size());
  if (has_brackets && end == whole.size())
    return false;
  into.host = base::to_lower(has_brackets ? whole.substr(1, end - 1) : whole.substr(0, end));
  const auto rest = whole.substr(has_brackets ? end + 1 : end);
  into.port = rest.substr(rest.empty() ? 0 : 1);
  return !into.host.empty() && into.host.find('@') == nowhere &&
         (rest.empty() || (rest[0] == ':' && is_port(into.port)));
}

} // namespace

bool is_loopback(std::string_view host) {
  return host == "localhost" || host == "::1" ||
         (host.starts_with("127.") && host.find_first_not_of("0123456789.") == nowhere);
}

outcome<node_address> parse_address(std::string_view typed) {
  const auto refusal = [typed](std::string_view why) {
    return base::failure{error{error_kind::refused, "bad_request", "'" + std::string{typed} + "' " + std::string{why}}};
  };
  auto rest = base::trim_blanks(typed);
  const auto scheme_end = rest.find("://");
  const auto scheme = scheme_end == nowhere ? "" : base::to_lower(rest.substr(0, scheme_end));
  rest.remove_prefix(scheme_end == nowhere ? 0 : scheme_end + 3);
  rest = rest.substr(0, rest.find_first_of("?#"));
  node_address where;
  where.authority = rest.substr(0, rest.find('/'));
  const auto path = rest.substr(where.authority.size());
  const bool is_clear = scheme == "ws" || scheme == "http";
  const bool has_blank = std::ranges::any_of(rest, [](unsigned char each) { return each <= ' '; });
  if (has_blank || !split_authority(where) || !(scheme.empty() || is_clear || scheme == "wss" || scheme == "https"))
    return refusal("is no address of a node, such as wss://tokyo-1.example.com:7610");
  if (path.find("/api/v2") != nowhere)
    return refusal("is Deribit's API; this client needs the native one, which ends in /v1");
  where.uses_tls = scheme.empty() ? !is_loopback(where.host) : !is_clear;
  if (where.port.empty() && scheme.empty())
    where.authority += ":" + (where.port = usual_port);
  else if (where.port.empty())
    where.port = where.uses_tls ? "443" : "80";
  where.path = path.substr(0, path.find_last_not_of('/') + 1);
  if (where.path.empty())
    where.path = "/v1";
  return where;
}

} // namespace cafnode::strategy
