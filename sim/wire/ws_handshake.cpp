#include "sim/wire/ws_handshake.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <array>

namespace cafnode::sim {

std::string websocket_accept(std::string_view client_key) {
  const std::string text = std::string{client_key} + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data());
  std::array<unsigned char, 4 * ((SHA_DIGEST_LENGTH + 2) / 3) + 1> encoded{};
  const int size = EVP_EncodeBlock(encoded.data(), digest.data(), static_cast<int>(digest.size()));
  return {reinterpret_cast<const char*>(encoded.data()), static_cast<std::size_t>(size)};
}

std::string write_upgrade(std::string_view client_key, base::wall_time date) {
  return fmt::format("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                     "Date: {:%a, %d %b %Y %H:%M:%S} GMT\r\nServer: exchange-sim\r\nSec-WebSocket-Accept: {}\r\n\r\n",
                     fmt::gmtime(base::to_unix_ms(date) / 1000), websocket_accept(client_key));
}

} // namespace cafnode::sim
