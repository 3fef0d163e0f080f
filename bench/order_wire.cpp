#include "bench/order_wire.hpp"

#include <openssl/evp.h>
#include <openssl/sha.h>

#include <arpa/inet.h>
#include <array>
#include <cstdint>
#include <netinet/in.h>
#include <stdexcept>
#include <sys/socket.h>

namespace cafnode::bench {

namespace {

constexpr std::string_view head_end = "\r\n\r\n";

/// What RFC 6455, 4.2.2, wants of a server.
std::string accept_key(std::string_view request) {
  constexpr std::string_view name = "Sec-WebSocket-Key: ";
  const auto at = request.find(name);
  if (at == std::string_view::npos)
    throw std::runtime_error{"an upgrade without a key"};
  const auto begin = at + name.size();
  const auto text =
      std::string{request.substr(begin, request.find('\r', begin) - begin)} + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> hash{};
  ::SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), hash.data());
  std::array<unsigned char, 32> key{};
  const int size = ::EVP_EncodeBlock(key.data(), hash.data(), static_cast<int>(hash.size()));
  return {reinterpret_cast<const char*>(key.data()), static_cast<std::size_t>(size)};
}

} // namespace

order_wire::order_wire(int listener, ssl_ctx_st* tls) : socket_{accept_next(listener), tls} {
  sockaddr_in from{};
  socklen_t size = sizeof from;
  ::getpeername(descriptor(), reinterpret_cast<sockaddr*>(&from), &size);
  std::array<char, INET_ADDRSTRLEN> address{};
  peer_ = ::inet_ntop(AF_INET, &from.sin_addr, address.data(), address.size());
  while (in_.find(head_end) == std::string::npos)
    receive();
  const auto answer = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                      "Sec-WebSocket-Accept: " +
                      accept_key(in_) + "\r\n\r\n";
  const auto target = in_.find(' ') + 1;
  path_ = in_.substr(target, in_.find(' ', target) - target);
  in_.clear();
  socket_.send(answer);
}

bool order_wire::receive(bool waits) {
  if (done_ > 0 && done_ == in_.size()) {
    in_.clear();
    done_ = 0;
  }
  if (socket_.receive(in_))
    return true;
  if (waits)
    socket_.wait_and_receive(in_);
  return waits;
}

order_wire::found order_wire::take_frame() {
  const auto left = std::string_view{in_}.substr(done_);
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(left[at]); };
  if (left.size() < 8)
    return found::nothing;
  std::size_t size = byte(1) & 0x7fU;
  std::size_t head = 6; // with the mask, which every client has
  if (size == 126) {
    size = static_cast<std::size_t>(byte(2)) << 8U | byte(3);
    head = 8;
  }
  if (left.size() < head + size)
    return found::nothing;
  text_.assign(left.substr(head, size));
  for (std::size_t i = 0; i < size; ++i)
    text_[i] = static_cast<char>(text_[i] ^ left[head - 4 + i % 4]);
  done_ += head + size;
  const auto opcode = byte(0) & 0x0fU;
  if (opcode == 8)
    throw std::runtime_error{"a connection of the benchmark was closed"};
  return opcode == 1 ? found::text : opcode == 10 ? found::pong : found::other;
}

std::string_view order_wire::read() {
  for (auto next = take_frame(); next != found::text; next = take_frame())
    if (next == found::nothing)
      receive();
  return text_;
}

std::optional<std::string_view> order_wire::try_read() {
  for (auto next = take_frame(); next != found::text; next = take_frame())
    if (next == found::nothing && !receive(false))
      return std::nullopt;
  return text_;
}

std::optional<std::string_view> order_wire::read_before_pong() {
  for (auto next = take_frame(); next != found::pong; next = take_frame()) {
    if (next == found::text)
      return text_;
    if (next == found::nothing)
      receive();
  }
  return std::nullopt;
}

void order_wire::ping() {
  socket_.send("\x89\x02ok");
}

void order_wire::write(std::string_view text) {
  queue(text);
  flush();
}

void order_wire::queue(std::string_view text) {
  out_.push_back(static_cast<char>(0x81));
  if (text.size() < 126) {
    out_.push_back(static_cast<char>(text.size()));
  } else {
    out_.push_back(126);
    out_.push_back(static_cast<char>(text.size() >> 8U));
    out_.push_back(static_cast<char>(text.size() & 0xffU));
  }
  out_.append(text);
}

void order_wire::flush() {
  if (!out_.empty())
    socket_.send(out_);
  out_.clear();
}

} // namespace cafnode::bench
