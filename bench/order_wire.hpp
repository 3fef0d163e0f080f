#pragma once

#include "bench/wire_socket.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::bench {

/// The exchange's end of one WebSocket, as bare as it can be: it is not what is measured.
class order_wire {
public:
  /// Takes the next connection of a listening socket and answers its upgrade. Throws std::runtime_error when none comes
  /// in time, or it says no more.
  explicit order_wire(int listener, ssl_ctx_st* tls = nullptr);
  order_wire(const order_wire&) = delete;
  order_wire& operator=(const order_wire&) = delete;

  /// The next text frame; good until the next call.
  [[nodiscard]] std::string_view read();

  /// The same without waiting; none: no whole one is there.
  [[nodiscard]] std::optional<std::string_view> try_read();

  /// The same after `ping`; none: the pong has come.
  [[nodiscard]] std::optional<std::string_view> read_before_pong();

  void write(std::string_view text);
  /// The frame is sent with the next `write` or `flush`.
  void queue(std::string_view text);
  void flush();
  void ping();

  /// What the upgrade asked for.
  [[nodiscard]] const std::string& path() const noexcept { return path_; }

  /// The address that it comes from.
  [[nodiscard]] const std::string& peer() const noexcept { return peer_; }

  [[nodiscard]] int descriptor() const noexcept { return socket_.descriptor(); }

private:
  enum class found { nothing, text, pong, other };

  bool receive(bool waits = true);
  found take_frame();

  wire_socket socket_;
  std::string path_;
  std::string peer_;
  std::string in_;
  std::size_t done_ = 0; // bytes of it
  std::string text_;
  std::string out_;
};

} // namespace cafnode::bench
