#pragma once

#include "runtime/net/link_stream.hpp"
#include "runtime/net/upgrade_head.hpp"
#include "runtime/net/ws_codec.hpp"
#include "runtime/net/ws_link.hpp"
#include "runtime/net/ws_outbox.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::net {

/// Why nothing more is read: the socket's error, the peer's violation, or else the peer's close frame.
struct ws_ending {
  error_code error{};
  bool is_violation = false;
  std::uint16_t code = 0;
  std::string words{};
};

/// Has a ws_stream as a member, and is kept alive while that stream waits for something.
class ws_stream_owner {
public:
  virtual ~ws_stream_owner() = default;

  // -- from a handler of the loop, never from inside a call to the stream ---------------------------------------------

  /// The answer that was given to `request_upgrade` is known.
  virtual void on_answer() {}

  /// `message` lasts until the next `read_next`.
  virtual void on_message(std::string_view message, bool is_text) = 0;

  /// The stream has answered it.
  virtual void on_ping() {}

  /// The socket has taken all that was sent. Only a server is told.
  virtual void on_drained() {}

  virtual void on_ended(const ws_ending& how) = 0;

  // -- at any time ----------------------------------------------------------------------------------------------------

  /// Whether a marked message that had to wait is still to be written.
  virtual bool may_write(std::uint64_t /*mark*/) { return true; }

  /// The socket is full. Once for each batch of messages.
  virtual void on_write_blocked() {}

  /// Nothing is written from now on. What the peer had sent, a close frame above all, can still be read.
  virtual void on_write_failed() = 0;
};

/// Either end of a WebSocket: it moves bytes between the socket and Beast (`ws_codec`). It has no timer. One
/// thread. Includes Beast: only for this folder's .cpp files.
///
/// The first message of a turn of the loop is written at once. Later messages are written together at the end of the
/// turn, and only then is the socket asked for more. A turn ends with the thread's `base::deferred_work`, or else with
/// a posted handler.
class ws_stream {
public:
  using time_point = std::chrono::steady_clock::time_point;

  ws_stream(basic_link_stream<stream_socket> link, ws_role role, link_limits limits);

  /// A server's first call: answers the upgrade request that had this key.
  void accept(const std::shared_ptr<ws_stream_owner>& owner, std::string_view key, std::string_view protocol);

  /// A client's first call. The server's response is read into `answer`, which must last until `on_answer`.
  void request_upgrade(const std::shared_ptr<ws_stream_owner>& owner, std::string_view host, std::string_view path,
                       upgrade_head& answer);

  /// Asks for one message.
  void read_next();

  /// Delivers that message from inside this call, if it has arrived behind others. The first message of a read has a
  /// turn to itself, and a few of the later ones share each turn.
  void read_backlog();

  /// False: the queue is full. Does nothing once either end has begun to close.
  [[nodiscard]] bool send(std::string_view text, std::uint64_t mark = 0);

  void ping();

  /// Writes what the socket takes, without waiting for the end of the turn.
  void flush();

  /// Sends what is queued and a close frame, and discards messages until the peer's close frame.
  void close(std::uint16_t code, std::string_view reason);

  /// Closes the socket and frees what was to be written. The owner hears nothing more. With `discards_unsent`, the
  /// system does not send again what the peer has not confirmed.
  void drop(bool discards_unsent = false) noexcept;

  /// The same, but the peer sees an end and not a reset.
  void drop_in_order() noexcept;

  /// After `on_ended`: stops sending, discards what still comes, and calls `on_ended` again at the peer's end.
  void discard_until_end();

  /// Of the messages that the socket has not taken in full.
  [[nodiscard]] std::size_t queued_bytes() const noexcept { return outbox_.bytes(); }

  [[nodiscard]] bool is_blocked() const noexcept { return is_blocked_; }

  [[nodiscard]] const error_code& write_error() const noexcept { return write_error_; }

  [[nodiscard]] std::uint64_t bytes_received() const noexcept { return received_; }

  /// When bytes last came, or the stream was made.
  [[nodiscard]] time_point heard_at() const noexcept { return heard_at_; }

  [[nodiscard]] const tls_session* tls() const noexcept { return tls_; }

private:
  void end_turn_later();
  void post_end_of_turn();
  [[nodiscard]] bool end_turn();
  void note_traffic();
  void call_owner();
  [[nodiscard]] bool has_backlog();
  void wait_to_read(tls_outcome wanted);
  [[nodiscard]] std::size_t read_some(std::span<char> into);
  void receive();
  void receive_answer();
  void answer_close(const ws_input& last);
  void write_batch();

  basic_link_stream<stream_socket> link_;
  tls_session* tls_;
  ws_role role_;
  ws_stream_owner* owner_ = nullptr;
  std::weak_ptr<ws_stream_owner> weak_owner_;
  std::shared_ptr<ws_stream_owner> deferring_owner_; // kept here, since a closure with it would be allocated
  bool is_in_turn_ = false;                          // the end of the turn is deferred or posted
  bool is_in_defer_ = false;

  upgrade_head* answer_ = nullptr;
  ws_codec codec_;
  bool was_room_filled_ = false; // by the last read, so the socket probably has more
  bool wants_input_ = false;
  bool waits_to_read_ = false;
  std::size_t backlog_reads_left_ = 0; // in this turn
  bool has_heard_in_turn_ = false;
  std::uint64_t received_ = 0;
  time_point heard_at_ = std::chrono::steady_clock::now();
  std::optional<ws_ending> ending_; // the owner has not been told yet

  ws_outbox outbox_;
  bool has_batch_waited_ = false;
  bool is_closing_ = false;
  bool is_blocked_ = false;
  bool has_sent_in_turn_ = false;
  bool owes_drained_ = false;
  error_code write_error_;
  time_point sent_at_{};
  std::size_t busy_turns_ = 0;
};

} // namespace cafnode::net
