#include "bench/strategy_wire.hpp"

#include "bench/contest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::bench {

strategy_wire::strategy_wire(std::uint16_t port, std::string_view path, int receive_bytes, ssl_ctx_st* tls)
    : socket_{dial_loopback(port, receive_bytes), tls} {
  const auto upgrade =
      fmt::format("GET {} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                  "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
                  path, port);
  socket_.send(upgrade);
  constexpr std::string_view blank_line = "\r\n\r\n";
  while (in_.find(blank_line) == std::string::npos)
    wait_and_receive();
  require(in_.starts_with("HTTP/1.1 101"), "a strategy's upgrade is refused: " + in_);
  done_ = in_.find(blank_line) + blank_line.size();
}

bool strategy_wire::receive() {
  in_.erase(0, std::exchange(done_, 0));
  return socket_.receive(in_);
}

void strategy_wire::wait_and_receive() {
  in_.erase(0, std::exchange(done_, 0));
  socket_.wait_and_receive(in_);
}

std::optional<std::string_view> strategy_wire::take() {
  for (;;) {
    const auto left = std::string_view{in_}.substr(done_);
    const auto byte = [&left](std::size_t at) -> std::size_t { return static_cast<unsigned char>(left[at]); };
    if (left.size() < 2)
      return std::nullopt;
    const std::size_t head = byte(1) < 126 ? 2 : byte(1) == 126 ? 4 : 10;
    std::size_t size = head == 2 ? byte(1) : 0;
    for (std::size_t at = 2; at < head && at < left.size(); ++at)
      size = size << 8U | byte(at);
    if (left.size() < head + size)
      return std::nullopt;
    done_ += head + size;
    const auto payload = left.substr(head, size);
    if (byte(0) == 0x81)
      return payload;
    require(byte(0) == 0x89, fmt::format("a strategy got a frame that begins with {:#x}: {}", byte(0), payload));
    send_frame(0x8a, payload);
  }
}

std::string_view strategy_wire::read() {
  auto message = take();
  for (; !message; message = take())
    wait_and_receive();
  return *message;
}

void strategy_wire::send_frame(unsigned char first_byte, std::string_view payload) {
  std::string frame{static_cast<char>(first_byte)};
  frame.push_back(static_cast<char>(0x80U | std::min<std::size_t>(payload.size(), 126)));
  if (payload.size() >= 126)
    frame.append({static_cast<char>(payload.size() >> 8U), static_cast<char>(payload.size() & 0xffU)});
  frame.append(4, '\0').append(payload); // a server does the same work for any mask
  socket_.send(frame);
}

} // namespace cafnode::bench
