#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::net {

/// The server's end of a WebSocket. Only on the server's thread.
class ws_session {
public:
  virtual ~ws_session() = default;

  /// Queues one text message. A client that lets more than `queue_bytes_max` pile up is dropped.
  virtual void send(std::string text) = 0;

  /// Bytes that `send` has taken and the socket has not.
  [[nodiscard]] virtual std::size_t queued_bytes() const noexcept = 0;

  /// False once it is closing or closed: `send` does nothing then.
  [[nodiscard]] virtual bool is_open() const noexcept = 0;

  /// Sends what is queued, then a close frame. `reason` has at most 123 bytes.
  virtual void close(std::uint16_t code, std::string reason) = 0;

  /// Closes the socket at once.
  virtual void drop() = 0;
};

/// Is told about one session, on the server's thread and never from inside a call to that session.
class ws_session_handler {
public:
  virtual ~ws_session_handler() = default;

  /// The session owns its handler, so keep only a weak pointer.
  virtual void on_open(const std::shared_ptr<ws_session>& session) = 0;
  virtual void on_message(std::string_view text) = 0;

  /// The queue has become empty.
  virtual void on_drained() = 0;

  /// The last call, if `on_open` was called. It does not come when the server's loop stops first.
  virtual void on_closed() = 0;
};

/// How a request continues as a WebSocket. A binary message closes it with 1003, and one that is too long with 1009.
struct ws_upgrade {
  std::shared_ptr<ws_session_handler> handler;
  std::string key;      // the request's Sec-WebSocket-Key
  std::string protocol; // the subprotocol to confirm; empty: none
  std::size_t message_bytes_max = std::size_t{16} << 10U;
  std::size_t queue_bytes_max = std::size_t{8} << 20U;
  std::chrono::milliseconds write_timeout{10'000}; // for one message
  std::chrono::milliseconds idle_timeout{30'000};  // without a frame from the client; it is pinged halfway
};

} // namespace cafnode::net
