#include "actors/venues/rest/signature.hpp"

#include "runtime/base/invariant.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>

namespace cafnode::venues::rest {

std::string hmac_sha256_hex(const base::secret& key, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  const auto* made = HMAC(EVP_sha256(), key.empty() ? "" : key.reveal().data(), static_cast<int>(key.reveal().size()),
                          reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data(), &size);
  CAFNODE_INVARIANT(made != nullptr, "OpenSSL has no HMAC-SHA256");
  constexpr std::string_view digits = "0123456789abcdef";
  std::string hex;
  for (unsigned i = 0; i < size; ++i)
    hex.append({digits[digest[i] >> 4U], digits[digest[i] & 15U]});
  return hex;
}

} // namespace cafnode::venues::rest
