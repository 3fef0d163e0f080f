#pragma once

#include "runtime/base/descriptor.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

struct ssl_st;
struct ssl_ctx_st;

namespace cafnode::bench {

/// A socket that listens on a free port of loopback, which it stores in `port`. Throws std::runtime_error.
[[nodiscard]] int listen_on_loopback(std::uint16_t& port);

/// A connected socket. `receive_bytes` sizes the kernel's buffer; 0 leaves that to the kernel.
[[nodiscard]] int dial_loopback(std::uint16_t port, int receive_bytes = 0);

/// The next connection of a listening socket. Throws std::runtime_error when none comes in time.
[[nodiscard]] int accept_next(int listener);

/// One end of a TCP connection, plain or under TLS. Throws std::runtime_error when a read finds that the peer has gone,
/// or waits in vain. One thread at a time.
class wire_socket {
public:
  static constexpr int silence_max_ms = 20'000;

  /// Owns `connected`. `tls` is a server's or a client's context, or null. The first read or write shakes hands.
  wire_socket(int connected, ssl_ctx_st* tls);

  /// Appends what has come, without waiting. False: nothing has.
  bool receive(std::string& into);
  /// With -1 it waits without a limit.
  void wait_and_receive(std::string& into, int within_ms = silence_max_ms);
  /// A failure shows at the next read.
  void send(std::string_view bytes);

  [[nodiscard]] int descriptor() const noexcept { return socket_->get(); }

private:
  std::unique_ptr<base::descriptor> socket_;
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> tls_;
};

} // namespace cafnode::bench
