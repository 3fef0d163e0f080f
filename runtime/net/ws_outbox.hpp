#pragma once

#include "runtime/net/send_queue.hpp"
#include "runtime/net/ws_codec.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace cafnode::net {

/// What a WebSocket has to write, gathered into batches: pings and pongs, then messages, then the close frame. A batch
/// is one write. It knows no socket.
class ws_outbox {
public:
  static constexpr std::size_t batch_bytes = std::size_t{16} << 10U; // what a TLS record holds

  ws_outbox(ws_codec& codec, std::size_t bytes_max) : codec_{codec}, bytes_max_{bytes_max}, queue_{bytes_max} {}

  /// Of the messages that are not written in full.
  [[nodiscard]] std::size_t bytes() const noexcept { return queue_.bytes() + batched_message_bytes_; }

  [[nodiscard]] std::size_t bytes_max() const noexcept { return bytes_max_; }

  // -- what waits for a batch -----------------------------------------------------------------------------------------

  /// False: the queue is full.
  [[nodiscard]] bool add_message(std::string_view text, std::uint64_t mark) { return queue_.push(text, mark); }

  void add_ping();
  void add_pongs();

  void add_close(std::uint16_t code, std::string_view reason) { close_.emplace(code, reason); }

  /// The answer to the peer's close frame or violation takes the place of the messages that wait.
  void add_last_reply();

  [[nodiscard]] bool has_waiting() const noexcept { return !queue_.empty() || !control_frames_.empty() || close_; }

  // -- the batch: each `batch_` call needs an empty one ---------------------------------------------------------------

  void batch_handshake(base::wiped_text bytes) { batch_ = std::move(bytes); }

  void batch_message(std::string_view text);

  /// A marked message is left out unless `may_write` allows its mark.
  void batch_waiting(const std::function<bool(std::uint64_t)>& may_write);

  [[nodiscard]] std::string_view unwritten() const noexcept { return std::string_view{batch_}.substr(written_); }

  void wrote(std::size_t count) noexcept { written_ += count; }

  void clear_batch() noexcept;

  /// Frees the messages, batched or not.
  void clear() noexcept;

private:
  ws_codec& codec_;
  std::size_t bytes_max_;
  base::wiped_text control_frames_;
  send_queue queue_;
  std::optional<std::pair<std::uint16_t, std::string>> close_; // its code and reason
  base::wiped_text batch_;
  std::size_t written_ = 0;
  std::size_t batched_message_bytes_ = 0;
};

} // namespace cafnode::net
