#pragma once

#include <boost/json/object.hpp>

#include <string>
#include <string_view>

namespace cafnode::sim::binance {

/// What a REST request signs: its query and then its body, as they were sent, each without `signature`.
[[nodiscard]] std::string signed_text(std::string_view query, std::string_view body);

/// What a request of the order socket signs: its parameters but `signature`, sorted by name. All values are strings.
[[nodiscard]] std::string signed_text(const boost::json::object& params);

/// Whether a key's secret is a PEM public key, which makes it an Ed25519 key.
[[nodiscard]] bool is_public_key(std::string_view secret);

/// Ed25519 in base64 for a public key; else HMAC-SHA256 in hex of either case.
[[nodiscard]] bool is_signed(std::string_view secret, std::string_view text, std::string_view signature);

} // namespace cafnode::sim::binance
