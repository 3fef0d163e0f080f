#pragma once

#include <cstddef>
#include <string>
#include <string_view>

/// What the server's login tokens are made of.
namespace cafnode::net {

/// `bytes` from OpenSSL's secure generator, as lower-case hex.
[[nodiscard]] std::string random_hex(std::size_t bytes);

/// HMAC-SHA-256, as lower-case hex.
[[nodiscard]] std::string hmac_hex(std::string_view key, std::string_view text);

} // namespace cafnode::net
