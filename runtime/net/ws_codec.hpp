#pragma once

#include "runtime/base/wiped_text.hpp"
#include "runtime/net/ws_link.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::net {

enum class ws_role : std::uint8_t { client, server };

// Close codes (RFC 6455, 7.4.1).
inline constexpr std::uint16_t ws_protocol_error = 1002;
inline constexpr std::uint16_t ws_unsupported_data = 1003;
inline constexpr std::uint16_t ws_invalid_text = 1007;
inline constexpr std::uint16_t ws_too_big = 1009;

/// What the peer has sent.
struct ws_input {
  enum class kind : std::uint8_t { nothing, text, binary, ping, close, violation };

  kind what = kind::nothing;
  std::string_view payload{}; // a message, the reason of a close, or what is wrong
  std::uint16_t code = 0;     // of a close or a violation; 0 for a close without one
};

/// Beast's WebSocket on a stream in memory. Beast does the handshake, the frames, the pongs and the closing. The caller
/// moves the bytes, so it can gather writes and share the loop among sockets. One thread; nothing runs between calls.
class ws_codec {
public:
  /// What an idle codec keeps of its message buffer.
  static constexpr std::size_t kept_bytes_max = 4096;

  /// Beast registers its streams with `loop`, but runs nothing there.
  ws_codec(boost::asio::io_context& loop, std::size_t message_bytes_max);
  ~ws_codec();

  // -- the handshake --------------------------------------------------------------------------------------------------

  /// Opens a server's end, and returns the HTTP response. `protocol` may be empty.
  [[nodiscard]] base::wiped_text accept(std::string_view key, std::string_view protocol);

  /// Returns a client's HTTP request.
  [[nodiscard]] base::wiped_text request_upgrade(std::string_view host, std::string_view path);

  /// Opens a client's end with the server's Sec-WebSocket-Accept, and the bytes behind its response. False: it does not
  /// answer our key.
  [[nodiscard]] bool complete_upgrade(std::string_view accept, std::string_view first_frames);

  // -- reading --------------------------------------------------------------------------------------------------------

  /// Whether `next` has nothing without more bytes. It reads ahead, which wipes the last message.
  [[nodiscard]] bool needs_bytes();

  /// Where the next bytes go. Only while it needs bytes.
  [[nodiscard]] std::span<char> room() const noexcept;

  /// `count` bytes of that room were filled.
  void took(std::size_t count);

  /// A message lasts until `needs_bytes` or `next`, and `frame_padding` bytes behind it may be read. Pings that came
  /// together are one input. A close or a violation is the last input.
  [[nodiscard]] ws_input next();

  /// Lets the last message last as long as the codec.
  void keep_message();

  /// The size of the message buffer.
  [[nodiscard]] std::size_t capacity() const noexcept;

  // -- writing: each call appends frames to `out`, or nothing once the WebSocket is closed
  // -----------------------------

  void write_text(base::wiped_text& out, std::string_view text);
  void write_ping(base::wiped_text& out);

  /// The answers to the pings, the close or the violation that `next` has returned.
  void write_replies(base::wiped_text& out);

  /// Begins to close. Code 0 is none. The reason is cut to 123 bytes, between two characters.
  void write_close(base::wiped_text& out, std::uint16_t code, std::string_view reason);

private:
  struct state;
  std::unique_ptr<state> state_; // keeps Beast's templates in one source
};

} // namespace cafnode::net
