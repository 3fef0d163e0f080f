#pragma once

#include "actors/risk/rule_book.hpp"
#include "runtime/base/result.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace cafnode::gateway {

// How a strategy proves that it has a key's secret. No node keeps any state for it, so what one gives out is good on
// all. Pure.

inline constexpr std::chrono::seconds signature_lifetime{60};

struct login_fault {
  std::string why;              // for the client: the same for an unknown key and a wrong secret
  std::string key{};            // the name that was given, unchecked
  bool is_wrong_secret = false; // if there is such a key
};

/// The key points into the rules.
using login_result = base::result<const risk::strategy_key*, login_fault>;

struct signed_text {
  std::string key;
  std::string timestamp; // Unix ms, as it was signed
  std::string nonce;     // may repeat
  std::string data;
  std::string signature; // HMAC-SHA256 of "timestamp\nnonce\ndata", in hex
};

[[nodiscard]] login_result check_signature(const risk::rule_book& rules, const signed_text& given, std::int64_t now_ms);
[[nodiscard]] login_result check_secret(const risk::rule_book& rules, std::string_view key, std::string_view secret);

/// `purpose` keeps tokens of different kinds apart.
[[nodiscard]] std::string make_token(const risk::strategy_key& key, std::string_view purpose, std::int64_t expires_ms);
/// The key that a token claims to be of, unchecked.
[[nodiscard]] std::string_view key_of_token(std::string_view token) noexcept;
[[nodiscard]] login_result check_token(const risk::rule_book& rules, std::string_view token, std::string_view purpose,
                                       std::int64_t now_ms);

} // namespace cafnode::gateway
