#include "actors/venues/rest/signature.hpp"

#include "runtime/base/invariant.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <vector>

namespace cafnode::venues::rest {

namespace {

std::vector<unsigned char> hmac_sha256(const base::secret& key, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  const auto* made = HMAC(EVP_sha256(), key.empty() ? "" : key.reveal().data(), static_cast<int>(key.reveal().size()),
                          reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data(), &size);
  CAFNODE_INVARIANT(made != nullptr, "OpenSSL has no HMAC-SHA256");
  return {digest.begin(), digest.begin() + size};
}

} // namespace

std::string hmac_sha256_base64(const base::secret& key, std::string_view text) {
  const auto digest = hmac_sha256(key, text);
  std::array<unsigned char, std::size_t{2} * EVP_MAX_MD_SIZE> encoded{};
  const int size = EVP_EncodeBlock(encoded.data(), digest.data(), static_cast<int>(digest.size()));
  return {encoded.begin(), encoded.begin() + size};
}

std::string hmac_sha256_hex(const base::secret& key, std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string hex;
  for (const unsigned byte : hmac_sha256(key, text))
    hex.append({digits[byte >> 4U], digits[byte & 15U]});
  return hex;
}

} // namespace cafnode::venues::rest
