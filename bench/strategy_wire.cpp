#include "bench/strategy_wire.hpp"

#include "bench/contest.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace cafnode::bench {

strategy_wire::strategy_wire(std::uint16_t port, std::string_view path, int receive_bytes)
    : socket_{std::make_unique<base::descriptor>(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))} {
  const int on = 1;
  ::setsockopt(descriptor(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (receive_bytes != 0)
    ::setsockopt(descriptor(), SOL_SOCKET, SO_RCVBUF, &receive_bytes, sizeof receive_bytes);
  sockaddr_in server{};
  server.sin_family = AF_INET;
  server.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  server.sin_port = htons(port);
  require(::connect(descriptor(), reinterpret_cast<sockaddr*>(&server), sizeof server) == 0,
          "a strategy cannot connect");
  const auto upgrade =
      fmt::format("GET {} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                  "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
                  path, port);
  ::send(descriptor(), upgrade.data(), upgrade.size(), MSG_NOSIGNAL);
  constexpr std::string_view blank_line = "\r\n\r\n";
  while (in_.find(blank_line) == std::string::npos)
    wait_and_receive();
  require(in_.starts_with("HTTP/1.1 101"), "a strategy's upgrade is refused: " + in_);
  done_ = in_.find(blank_line) + blank_line.size();
}

bool strategy_wire::receive() {
  in_.erase(0, std::exchange(done_, 0));
  std::array<char, 65'536> some; // not set to zeros each time
  const auto got = ::recv(descriptor(), some.data(), some.size(), MSG_DONTWAIT);
  if (got < 0 && errno == EAGAIN)
    return false;
  require(got > 0, "a strategy's connection has ended");
  in_.append(some.data(), static_cast<std::size_t>(got));
  return true;
}

void strategy_wire::wait_and_receive() {
  constexpr int silence_max_ms = 20'000;
  pollfd waits{descriptor(), POLLIN, 0};
  require(::poll(&waits, 1, silence_max_ms) > 0, "a strategy waits in vain for a message");
  receive();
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
  ::send(descriptor(), frame.data(), frame.size(), MSG_NOSIGNAL);
}

} // namespace cafnode::bench
