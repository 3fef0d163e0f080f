#pragma once

#include "bench/wire_socket.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::bench {

/// A strategy's end of one WebSocket, as bare as it can be: it is not what is measured. Throws std::runtime_error when
/// the server ends the connection or stays silent.
class strategy_wire {
public:
  /// `receive_bytes` sizes the kernel's buffer; 0 leaves that to the kernel.
  strategy_wire(std::uint16_t port, std::string_view path, int receive_bytes = 0, ssl_ctx_st* tls = nullptr);

  /// The next text message; good until the next call.
  [[nodiscard]] std::string_view read();
  /// The same among what has been received; none: no whole one is there.
  [[nodiscard]] std::optional<std::string_view> take();
  /// One read from the socket, without waiting. False: it had nothing.
  bool receive();

  void write(std::string_view text) { send_frame(0x81, text); }

  [[nodiscard]] int descriptor() const noexcept { return socket_.descriptor(); }

private:
  void wait_and_receive();
  void send_frame(unsigned char first_byte, std::string_view payload);

  wire_socket socket_;
  std::string in_;
  std::size_t done_ = 0; // bytes of it
};

} // namespace cafnode::bench
