#include "runtime/net/signing.hpp"

#include "runtime/base/invariant.hpp"

#include <fmt/format.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <array>
#include <vector>

namespace cafnode::net {

std::string random_hex(std::size_t bytes) {
  std::vector<unsigned char> drawn(bytes);
  const int status = RAND_bytes(drawn.data(), static_cast<int>(drawn.size()));
  CAFNODE_INVARIANT(status == 1, "OpenSSL has no random numbers");
  return fmt::format("{:02x}", fmt::join(drawn, ""));
}

std::string hmac_hex(std::string_view key, std::string_view text) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  const auto* done = HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
                          reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data(), nullptr);
  CAFNODE_INVARIANT(done != nullptr, "OpenSSL has no HMAC-SHA-256");
  return fmt::format("{:02x}", fmt::join(digest, ""));
}

} // namespace cafnode::net
