#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::net {

/// Reads the head of a server's answer to the WebSocket upgrade, and nothing behind it: the status line and the headers
/// are the answer, whatever body follows or never comes. Pure: it knows no socket.
///
/// The bytes behind a head that accepts are the first frames, even if that head has a Content-Length.
class upgrade_head {
public:
  enum class state : std::uint8_t {
    reading,  // more is needed
    accepted, // 101, and nothing was taken up that we did not offer (RFC 6455, 4.1)
    refused,  // another status
    broken,   // no HTTP, a head beyond `bytes_max`, or a 101 that a client must not take
  };

  /// The longest head that is read.
  static constexpr std::size_t bytes_max = std::size_t{32} << 10U;

  /// Where the next bytes go; never empty while the state is `reading`.
  [[nodiscard]] std::span<char> room();

  /// `count` bytes of that room were filled. `now` is for a Retry-After that names a date.
  void took(std::size_t count, std::chrono::system_clock::time_point now);

  /// Nothing more comes, or not in time: judges by what is there. It goes on reading if not even a status is.
  void ended(std::chrono::system_clock::time_point now);

  [[nodiscard]] state where() const noexcept { return state_; }

  /// 0 before a whole status line has come.
  [[nodiscard]] std::uint16_t status() const noexcept { return status_; }

  /// For a person: "HTTP 503 Service Unavailable", or what is wrong. Printable and short, whatever was sent.
  [[nodiscard]] const std::string& words() const noexcept { return words_; }

  /// See read_retry_after.
  [[nodiscard]] std::chrono::milliseconds retry_after() const noexcept { return retry_after_; }

  /// The server's Date, in Unix ms; 0: it has sent none that can be read.
  [[nodiscard]] std::int64_t date_ms() const noexcept { return date_ms_; }

  /// What came behind the head; empty unless it was accepted.
  [[nodiscard]] std::string_view frames() const noexcept;

  /// The server's Sec-WebSocket-Accept, which the caller checks.
  [[nodiscard]] const std::string& key_answer() const noexcept { return accept_; }

  /// That was not the answer to our key.
  void reject_key_answer() { fail(words_ + ", without the Sec-WebSocket-Accept of our key"); }

private:
  void judge(std::string_view head, bool whole, std::chrono::system_clock::time_point now);
  [[nodiscard]] bool read_status(std::string_view line);
  void read_fields(std::string_view fields, std::chrono::system_clock::time_point now);
  void accept(std::string_view head, std::size_t behind);
  void fail(std::string words);

  std::string accept_;
  std::string bytes_;         // what came
  std::size_t filled_ = 0;    // of bytes_
  std::size_t passed_ = 0;    // bytes of interim answers
  std::size_t frames_at_ = 0; // in bytes_, once accepted
  state state_ = state::reading;
  std::uint16_t status_ = 0;
  std::chrono::milliseconds retry_after_{0};
  std::int64_t date_ms_ = 0;
  std::string words_;
  std::string_view lacks_; // a field that a 101 must have
};

} // namespace cafnode::net
