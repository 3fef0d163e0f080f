#include "gateway/rpc/credentials.hpp"

#include "runtime/base/spelling.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <charconv>

namespace cafnode::gateway {

namespace {

login_result refusal(std::string_view key, std::string why) {
  return base::failure{login_fault{std::move(why), std::string{key}}};
}

login_result wrong_credentials(std::string_view key) {
  return base::failure{login_fault{"the key is unknown or revoked, or the secret is wrong", std::string{key}, true}};
}

/// 0: it is no time.
std::int64_t time_in(std::string_view digits) {
  std::int64_t ms = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), ms);
  return error == std::errc{} && end == digits.data() + digits.size() && ms > 0 ? ms : 0;
}

} // namespace

login_result check_signature(const risk::rule_book& rules, const signed_text& given, std::int64_t now_ms) {
  const auto* key = rules.find_key(base::to_lower(given.key));
  const auto expected = net::hmac_hex(key != nullptr ? key->secret.reveal() : "none",
                                      given.timestamp + "\n" + given.nonce + "\n" + given.data);
  if (!base::equal_in_constant_time(expected, base::to_lower(given.signature)) || key == nullptr)
    return wrong_credentials(given.key);
  const auto age = std::chrono::milliseconds{now_ms - time_in(given.timestamp)};
  if (std::chrono::abs(age) > signature_lifetime)
    return refusal(
        given.key,
        fmt::format(
            "the signature's time is {} s {} the node's clock, and {} s are allowed: sign the time of now, in ms",
            std::chrono::abs(age) / std::chrono::seconds{1}, age.count() > 0 ? "behind" : "ahead of",
            signature_lifetime.count()));
  return key;
}

login_result check_secret(const risk::rule_book& rules, std::string_view key, std::string_view secret) {
  const auto* found = rules.find_key(base::to_lower(key));
  return found != nullptr && base::equal_in_constant_time(found->secret.reveal(), secret) ? login_result{found}
                                                                                          : wrong_credentials(key);
}

std::string make_token(const risk::strategy_key& key, std::string_view purpose, std::int64_t expires_ms) {
  const auto head = fmt::format("{}.{}.", key.name, expires_ms);
  return head +
         net::hmac_hex(key.secret.reveal(), head + std::string{purpose}); // no line end, unlike a signature's text
}

std::string_view key_of_token(std::string_view token) noexcept {
  return token.substr(0, token.find('.'));
}

login_result check_token(const risk::rule_book& rules, std::string_view token, std::string_view purpose,
                         std::int64_t now_ms) {
  const auto name = key_of_token(token);
  const auto rest = token.substr(std::min(token.size(), name.size() + 1));
  const auto expires_ms = time_in(rest.substr(0, rest.find('.')));
  const auto* key = rules.find_key(name);
  if (key == nullptr || !base::equal_in_constant_time(make_token(*key, purpose, expires_ms), token))
    return refusal(name, "the token is not valid, or its key is revoked");
  return expires_ms > now_ms ? login_result{key} : refusal(name, "the token has expired");
}

} // namespace cafnode::gateway
