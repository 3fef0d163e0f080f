#pragma once

#include "runtime/base/wiped_text.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// WebSocket frames (RFC 6455, 5), without extensions. Pure: nothing here knows a socket.
namespace cafnode::net {

enum class ws_role : std::uint8_t { client, server };

enum class ws_opcode : std::uint8_t { continuation = 0, text = 1, binary = 2, close = 8, ping = 9, pong = 10 };

// Close codes (RFC 6455, 7.4.1).
inline constexpr std::uint16_t ws_protocol_error = 1002;
inline constexpr std::uint16_t ws_unsupported_data = 1003;
inline constexpr std::uint16_t ws_invalid_text = 1007;
inline constexpr std::uint16_t ws_too_big = 1009;

/// Appends one final frame. A client must give a `mask`, and a server must not.
void append_frame(base::wiped_text& out, ws_opcode opcode, std::string_view payload, std::optional<std::uint32_t> mask);

/// Empty for code 0. The reason is cut to 123 bytes, between two characters.
[[nodiscard]] std::string close_payload(std::uint16_t code, std::string_view reason);

/// What one frame came to.
struct ws_input {
  enum class kind : std::uint8_t {
    nothing, // an incomplete frame, a fragment that is not the last, or a pong
    text,
    binary,
    ping,
    close,
    violation, // the connection must be closed with `code`
  };

  kind what = kind::nothing;
  std::string_view payload{}; // of a close: the reason; of a violation: what is wrong
  std::uint16_t code = 0;     // of a close or a violation; 0 for a close without one
};

/// Turns a peer's bytes into messages, in place. What was read is wiped, since it may be a token.
class ws_reader {
public:
  /// What an empty reader may keep of its memory, so that an idle socket is small.
  static constexpr std::size_t kept_bytes_max = 4096;

  /// `role` is that of this end.
  ws_reader(ws_role role, std::size_t message_bytes_max) : role_{role}, message_bytes_max_{message_bytes_max} {}

  /// Where the next bytes go; never empty. Memory is bounded if bytes are added only while `needs_bytes`.
  [[nodiscard]] std::span<char> room();

  /// `count` bytes of that room were filled.
  void took(std::size_t count) noexcept { end_ += count; }

  /// Copies bytes in that were read elsewhere.
  void take(std::string_view bytes);

  [[nodiscard]] bool needs_bytes() const noexcept { return end_ - at_ < wanted_; }

  /// Reads one frame. Not after a close or a violation. A payload lasts until the next call that is not const, and
  /// `frame_padding` bytes behind a message may be read.
  [[nodiscard]] ws_input next();

  /// Wipes the messages that were given out.
  void release() noexcept;

  [[nodiscard]] std::size_t capacity() const noexcept;

private:
  struct header;

  static constexpr std::size_t header_bytes_min = 2;

  [[nodiscard]] ws_input check_start(const header& head) const;
  [[nodiscard]] ws_input add_to_message(const header& head, std::string_view payload);
  void compact() noexcept;

  ws_role role_;
  std::optional<ws_opcode> unfinished_; // of the message whose last fragment is still to come
  std::size_t message_bytes_max_;
  std::vector<char, base::wiping_allocator<char>> bytes_;
  std::size_t wiped_ = 0;      // all before it
  std::size_t message_at_ = 0; // where the unfinished message's fragments are joined
  std::size_t message_bytes_ = 0;
  std::size_t at_ = 0; // of the next frame
  std::size_t end_ = 0;
  std::size_t wanted_ = header_bytes_min; // the next frame has at least so many bytes
};

} // namespace cafnode::net
