#include "clients/cpp/login.hpp"

#include "runtime/base/spelling.hpp"

#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <span>

namespace cafnode::strategy {

namespace {

std::string hex_of(std::span<const unsigned char> bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text;
  for (const auto each : bytes)
    text.append({digits[each >> 4U], digits[each & 0xfU]});
  return text;
}

std::string signature_of(std::string_view secret, const std::string& text) {
  std::array<unsigned char, 32> digest{};
  HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
       reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data(), nullptr);
  return hex_of(digest);
}

json::object signed_login(const client_options& as, bool is_early) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  const auto nonce = random_name(8);
  json::object params{
      {"key", as.key},
      {"session", as.session},
      {"cancel_on_disconnect", as.cancel_on_disconnect},
      {"timestamp_ms", now_ms},
      {"nonce", nonce},
      {"signature", signature_of(base::trim_blanks(as.secret), std::to_string(now_ms) + "\n" + nonce + "\n")}};
  if (as.lease)
    params["lease_ms"] = as.lease->count();
  if (is_early)
    params["early"] = true;
  return params;
}

} // namespace

std::string random_name(std::size_t bytes) {
  std::vector<unsigned char> drawn(bytes);
  CAFNODE_INVARIANT(RAND_bytes(drawn.data(), static_cast<int>(bytes)) == 1, "OpenSSL has no random numbers");
  return hex_of(drawn);
}

task<outcome<welcome>> log_in(connection& at, const client_options& as) {
  const bool is_open = co_await at.open();
  if (!is_open)
    co_return base::failure{error{error_kind::refused, "not_live", at.close_reason()}};
  auto limit = time_limit::patient(login_wait);
  for (bool is_early = as.early;; is_early = false) {
    connection::request login{at, "login", signed_login(as, is_early)};
    const auto result = co_await login.response(limit);
    if (result || !is_early || !result.fault().text.starts_with("early ")) // as a node of an older version says
      co_return read_result(result, read_as<welcome>);
  }
}

task<bool> log_out(connection& at) {
  auto limit = time_limit::patient(login_wait);
  connection::request logout{at, "logout", {}};
  const auto result = co_await logout.response(limit);
  co_return result.has_value();
}

} // namespace cafnode::strategy
