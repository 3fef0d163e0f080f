#include "runtime/net/ws_keys.hpp"

#include "runtime/base/invariant.hpp"

#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <array>
#include <span>

namespace cafnode::net {

namespace {

void fill_randomly(void* bytes, int size) {
  const int status = RAND_bytes(static_cast<unsigned char*>(bytes), size);
  CAFNODE_INVARIANT(status == 1, "OpenSSL has no random numbers");
}

std::string to_base64(std::span<const unsigned char> bytes) {
  std::string text((bytes.size() + 2) / 3 * 4, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()), bytes.data(), static_cast<int>(bytes.size()));
  return text;
}

} // namespace

std::string draw_ws_key() {
  std::array<unsigned char, 16> nonce{};
  fill_randomly(nonce.data(), sizeof nonce);
  return to_base64(nonce);
}

std::string ws_accept_of(std::string_view key) {
  const auto text = std::string{key} + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  const auto* done = SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data());
  CAFNODE_INVARIANT(done != nullptr, "OpenSSL has no SHA-1");
  return to_base64(digest);
}

std::uint32_t draw_ws_mask() {
  // Many at once: a call of the generator costs more than framing a message.
  static thread_local std::array<std::uint32_t, 256> masks;
  static thread_local std::size_t left = 0;
  if (left == 0) {
    fill_randomly(masks.data(), sizeof masks);
    left = masks.size();
  }
  return masks[--left];
}

} // namespace cafnode::net
