#include "control/dashboard/page_logins.hpp"

#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

// A session token is session.EXPIRY_MS.NONCE and then, for each of its scopes, .SIGNATURE of what stands before these.
namespace cafnode::control {

namespace {

constexpr std::string_view bearer_scheme = "Bearer ";
constexpr std::string_view session_prefix = "session.";
constexpr std::size_t signature_length = 32; // hex digits
constexpr std::size_t session_length_max = 256;

std::vector<std::string_view> dotted_parts(std::string_view text) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    parts.push_back(text.substr(0, text.find('.')));
    text.remove_prefix(std::min(parts.back().size() + 1, text.size()));
  }
  return parts;
}

/// Empty: the request has none.
std::string_view session_token(const net::http_request& request) {
  if (request.authorization.size() != 1 || !request.authorization.front().reveal().starts_with(bearer_scheme))
    return {};
  const auto token = std::string_view{request.authorization.front().reveal()}.substr(bearer_scheme.size());
  return token.starts_with(session_prefix) && token.size() <= session_length_max ? token : std::string_view{};
}

} // namespace

page_logins::page_logins() : process_key_{net::random_hex(32)} {}

std::string page_logins::create_link(std::vector<scope> scopes, base::time_point expires,
                                     std::chrono::milliseconds lifetime) {
  if (links_.size() >= links_max)
    links_.erase(links_.begin());
  auto code = net::random_hex(16);
  links_.push_back({base::secret{code}, std::move(scopes), expires, lifetime});
  return code;
}

std::optional<std::string> page_logins::redeem(std::string_view code, const access_rules& rules, base::moment now) {
  std::erase_if(links_, [now](const link& each) { return each.expires <= now.steady; });
  const auto found = std::ranges::find_if(
      links_, [code](const link& each) { return base::equal_in_constant_time(each.code.reveal(), code); });
  if (found == links_.end())
    return std::nullopt;
  const auto claim =
      fmt::format("{}{}.{}", session_prefix, base::to_unix_ms(now.wall + found->lifetime), net::random_hex(8));
  auto token = claim;
  for (const auto granted : found->scopes)
    token += "." + signature(rules, granted, claim);
  links_.erase(found);
  return token;
}

std::string page_logins::signature(const access_rules& rules, scope granted, std::string_view claim) const {
  const auto configured = std::ranges::find(rules.tokens, granted, &access_token::good_for);
  const auto& key = configured != rules.tokens.end() ? configured->text : process_key_;
  auto text = fmt::format("{} {}", claim, to_string(granted));
  for (const auto& each : rules.tokens)
    text = net::hmac_hex(each.text.reveal(), text);
  return net::hmac_hex(key.reveal(), text).substr(0, signature_length);
}

std::int64_t page_logins::claimed_end_ms(const net::http_request& request) {
  const auto parts = dotted_parts(session_token(request));
  std::int64_t end_ms = 0;
  if (parts.size() > 3)
    std::from_chars(parts[1].data(), parts[1].data() + parts[1].size(), end_ms);
  return end_ms;
}

std::optional<access_rules> page_logins::with_session(const access_rules& rules, const net::http_request& request,
                                                      base::wall_time now) const {
  if (const auto end_ms = claimed_end_ms(request); end_ms == 0 || end_ms <= base::to_unix_ms(now))
    return std::nullopt;
  const auto token = session_token(request);
  const auto parts = dotted_parts(token);
  const std::string_view claim{token.data(), parts[2].data() + parts[2].size()};
  auto widened = rules;
  for (const auto granted : {scope::read, scope::operate, scope::trade}) {
    const auto expected = signature(rules, granted, claim);
    const auto matches = [&expected](std::string_view given) { return base::equal_in_constant_time(expected, given); };
    if (std::any_of(parts.begin() + 3, parts.end(), matches))
      widened.tokens.push_back({base::secret{std::string{token}}, granted});
  }
  return widened.tokens.size() > rules.tokens.size() ? std::optional{std::move(widened)} : std::nullopt;
}

} // namespace cafnode::control
