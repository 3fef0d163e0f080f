#include "clients/cpp/login.hpp"

#include "clients/cpp/params.hpp"
#include "clients/cpp/request_tries.hpp"
#include "runtime/base/spelling.hpp"

#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <deque>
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

json::object signed_login(const client_options& as) {
  constexpr int api_version = 2;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  const auto nonce = random_name(8);
  json::object params{
      {"key", as.key},
      {"session", as.session},
      {"cancel_on_disconnect", as.cancel_on_disconnect},
      {"api_version", api_version},
      {"timestamp_ms", now_ms},
      {"nonce", nonce},
      {"signature", signature_of(base::trim_blanks(as.secret), std::to_string(now_ms) + "\n" + nonce + "\n")}};
  if (as.lease)
    params["lease_ms"] = as.lease->count();
  if (as.early)
    params["early"] = true;
  if (!as.copy.empty())
    params["copy"] = as.copy;
  return params;
}

} // namespace

std::string random_name(std::size_t bytes) {
  std::vector<unsigned char> drawn(bytes);
  CAFNODE_INVARIANT(RAND_bytes(drawn.data(), static_cast<int>(bytes)) == 1, "OpenSSL has no random numbers");
  return hex_of(drawn);
}

task<outcome<welcome>> log_in(connection& at, const client_options& as, bool is_standby, std::uint64_t held) {
  const bool is_open = co_await at.open();
  if (!is_open)
    co_return base::failure{error{error_kind::refused, "not_live", at.close_reason()}};
  auto limit = time_limit::patient(login_wait);
  auto params = signed_login(as);
  if (is_standby)
    params["standby"] = true;
  if (held != 0)
    params["lease"] = held;
  connection::request login{at, "login", params};
  const auto result = co_await login.response(limit);
  co_return read_result(result, read_as<welcome>);
}

task<bool> log_out(connection& at, bool hands_over) {
  auto limit = time_limit::patient(login_wait);
  json::object params;
  params["hand_over"] = hands_over;
  connection::request logout{at, "logout", params};
  const auto result = co_await logout.response(limit);
  co_return result.has_value();
}

task<bool> leave_key_at(const node_address& where, const tls_context& tls, const client_options& as, bool hands_over) {
  const auto executor = co_await boost::asio::this_coro::executor;
  const auto at = std::make_shared<connection>(executor, where, tls, [](std::string_view, const json::value&) {});
  const on_exit closing{[&at] { at->close("the client is closed"); }};
  const auto login = co_await log_in(*at, as, true);
  if (!login)
    co_return false;
  co_return co_await log_out(*at, hands_over);
}

task<bool> log_out_at(const node_address& where, const tls_context& tls, const client_options& as,
                      std::span<const order> to_cancel) {
  constexpr std::chrono::milliseconds cancel_wait{2'000};
  const auto executor = co_await boost::asio::this_coro::executor;
  const auto at = std::make_shared<connection>(executor, where, tls, [](std::string_view, const json::value&) {});
  const on_exit closing{[&at] { at->close("the client is closed"); }};
  const auto login = co_await log_in(*at, as);
  if (!login)
    co_return false;
  std::deque<connection::request> cancels;
  for (const auto& each : to_cancel) {
    auto params = params_of({{"id", each.id}, {"pool", each.pool}});
    params["timeout_ms"] = cancel_wait.count();
    cancels.emplace_back(*at, "order.cancel", params);
  }
  bool is_done = login.value().ready;
  auto limit = time_limit::patient(cancel_wait + login_wait);
  for (auto& each : cancels) {
    const auto result = co_await each.response(limit);
    is_done = is_done && (result || (result.fault().kind == error_kind::refused && !is_inconclusive(result.fault())));
  }
  const bool is_logged_out = co_await log_out(*at);
  co_return is_done&& is_logged_out;
}

} // namespace cafnode::strategy
