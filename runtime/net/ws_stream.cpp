#include "runtime/net/ws_stream.hpp"

#include "runtime/base/deferred_work.hpp"
#include "runtime/net/backlog_turns.hpp"

#include <boost/asio/post.hpp>

#include <array>
#include <cerrno>
#include <sys/socket.h>
#include <utility>

namespace cafnode::net {

namespace {

constexpr std::size_t frames_per_turn = 16;
constexpr std::size_t client_frames_per_turn = 64; // a feed has to keep up beside many busy sockets of a server
constexpr int leftover_blocks_max = 64;

// A socket is busy after so many turns with a message, each soon after the last. A login takes fewer.
constexpr std::size_t busy_turns_min = 16;
constexpr std::chrono::seconds busy_pause_max{1};

/// What `recv` or `send` came to, in the terms of TLS.
tls_step plain_step(ssize_t moved, tls_outcome if_not_ready) noexcept {
  if (moved > 0)
    return {tls_outcome::done, static_cast<std::size_t>(moved)};
  if (moved == 0)
    return {tls_outcome::ended, 0};
  return {errno == EAGAIN || errno == EINTR ? if_not_ready : tls_outcome::failed, 0};
}

/// Right after the step, while `errno` is its own.
error_code error_of_step(tls_step step, const tls_session* tls) {
  if (step.outcome == tls_outcome::ended)
    return boost::asio::error::eof;
  return {tls != nullptr ? tls->fault_errno() : errno, boost::system::system_category()};
}

bool has_to_wait(tls_step step) noexcept {
  return step.outcome == tls_outcome::wants_read || step.outcome == tls_outcome::wants_write;
}

stream_socket::wait_type wait_type_of(tls_outcome wanted) noexcept {
  return wanted == tls_outcome::wants_read ? stream_socket::wait_read : stream_socket::wait_write;
}

/// Discards a bounded part of what has arrived. False: the peer has ended the connection.
bool discard_unread(stream_socket& socket) noexcept {
  std::array<char, 4096> unread{};
  for (int block = 0; block < leftover_blocks_max; ++block)
    if (const auto count = ::recv(socket.native_handle(), unread.data(), unread.size(), MSG_DONTWAIT); count <= 0)
      return has_to_wait(plain_step(count, tls_outcome::wants_read));
  return true;
}

void discard_all(stream_socket& socket, std::shared_ptr<ws_stream_owner> owner) {
  socket.async_wait(stream_socket::wait_read, [&socket, owner = std::move(owner)](const error_code& error) {
    if (!socket.is_open())
      return;
    if (error || !discard_unread(socket))
      return owner->on_ended({boost::asio::error::eof});
    discard_all(socket, owner);
  });
}

} // namespace

ws_stream::ws_stream(basic_link_stream<stream_socket> link, ws_role role, link_limits limits)
    : link_{std::move(link)},
      tls_{link_.tls()},
      role_{role},
      codec_{link_.get_executor().context(), limits.frame_bytes_max},
      outbox_{codec_, limits.queue_bytes_max} {}

void ws_stream::accept(const std::shared_ptr<ws_stream_owner>& owner, std::string_view key, std::string_view protocol) {
  owner_ = owner.get();
  weak_owner_ = owner;
  outbox_.batch_handshake(codec_.accept(key, protocol));
  write_batch();
}

void ws_stream::request_upgrade(const std::shared_ptr<ws_stream_owner>& owner, std::string_view host,
                                std::string_view path, upgrade_head& answer) {
  owner_ = owner.get();
  weak_owner_ = owner;
  outbox_.batch_handshake(codec_.request_upgrade(host, path));
  write_batch();
  answer_ = &answer;
  read_next();
}

void ws_stream::drop(bool discards_unsent) noexcept {
  if (error_code ignored; discards_unsent) // it may be closed already
    link_.socket().set_option(boost::asio::socket_base::linger{true, 0}, ignored);
  link_.close();
  outbox_.clear();
}

void ws_stream::drop_in_order() noexcept {
  if (!link_.socket().is_open())
    return;
  link_.finish_sending();
  discard_unread(link_.socket()); // it would make the close a reset
  drop();
}

void ws_stream::discard_until_end() {
  link_.finish_sending();
  discard_all(link_.socket(), weak_owner_.lock());
}

// -- the end of a turn ------------------------------------------------------------------------------------------------

void ws_stream::end_turn_later() {
  if (std::exchange(is_in_turn_, true))
    return;
  deferring_owner_ = weak_owner_.lock();
  is_in_defer_ = true;
  base::deferred_work::defer([this] {
    const auto owner = std::move(deferring_owner_);
    // Where nothing collects deferred work, this runs at once, in the middle of the turn.
    if (is_in_defer_ || end_turn())
      post_end_of_turn();
  });
  is_in_defer_ = false;
}

void ws_stream::post_end_of_turn() {
  is_in_turn_ = true;
  auto turn = [this, owner = weak_owner_.lock()] {
    if (end_turn())
      call_owner();
  };
  if (role_ == ws_role::server && wants_input_ && !waits_to_read_ && (has_sent_in_turn_ || has_backlog()))
    boost::asio::use_service<backlog_turns>(link_.get_executor().context()).add(std::move(turn));
  else
    boost::asio::post(link_.get_executor(), std::move(turn));
}

/// True: there is something to tell the owner, which only a handler may do.
bool ws_stream::end_turn() {
  is_in_turn_ = false;
  backlog_reads_left_ = 0;
  flush();
  if (!link_.socket().is_open())
    return false;
  note_traffic();
  if (wants_input_ && !waits_to_read_ && !has_backlog())
    wait_to_read(tls_outcome::wants_read);
  return (wants_input_ && !waits_to_read_) || ending_ || (owes_drained_ && !is_blocked_);
}

void ws_stream::note_traffic() {
  if (std::exchange(has_heard_in_turn_, false))
    heard_at_ = std::chrono::steady_clock::now();
  if (!std::exchange(has_sent_in_turn_, false) || tls_ == nullptr)
    return;
  const auto now = std::chrono::steady_clock::now();
  busy_turns_ = now - std::exchange(sent_at_, now) < busy_pause_max ? busy_turns_ + 1 : 0;
  tls_->keep_buffers(busy_turns_ >= busy_turns_min);
}

void ws_stream::call_owner() {
  if (ending_) {
    // A server's last frame waits for a slow client. A client must not wait with the news that it has to reconnect.
    if (!is_blocked_ || role_ == ws_role::client)
      owner_->on_ended(*std::exchange(ending_, std::nullopt));
    return;
  }
  if (!is_blocked_ && std::exchange(owes_drained_, false))
    owner_->on_drained();
  if (wants_input_ && !waits_to_read_) {
    backlog_reads_left_ = (role_ == ws_role::client ? client_frames_per_turn : frames_per_turn) - 1;
    receive();
  }
}

// -- reading ----------------------------------------------------------------------------------------------------------

bool ws_stream::has_backlog() {
  return was_room_filled_ || (tls_ != nullptr && !tls_->socket_drained()) || !codec_.needs_bytes();
}

void ws_stream::read_next() {
  wants_input_ = true;
  end_turn_later();
}

void ws_stream::read_backlog() {
  if (backlog_reads_left_ == 0 || !wants_input_ || waits_to_read_ || !link_.socket().is_open() || !has_backlog())
    return;
  --backlog_reads_left_;
  receive();
}

void ws_stream::wait_to_read(tls_outcome wanted) {
  waits_to_read_ = true;
  link_.socket().async_wait(wait_type_of(wanted), [this, owner = weak_owner_.lock()](const error_code& error) {
    waits_to_read_ = false;
    if (!error)
      receive();
    else if (link_.socket().is_open())
      owner->on_ended({error});
  });
}

/// 0: the socket is waited for, or the owner was told of its end.
std::size_t ws_stream::read_some(std::span<char> into) {
  const auto step = tls_ != nullptr
                        ? tls_->read(into.data(), into.size())
                        : plain_step(::recv(link_.socket().native_handle(), into.data(), into.size(), MSG_DONTWAIT),
                                     tls_outcome::wants_read);
  was_room_filled_ = tls_ == nullptr && step.bytes == into.size();
  if (step.outcome == tls_outcome::done) {
    received_ += step.bytes;
    has_heard_in_turn_ = true;
  } else if (has_to_wait(step)) {
    wait_to_read(step.outcome);
  } else {
    wants_input_ = false;
    owner_->on_ended({error_of_step(step, tls_)});
  }
  return step.bytes;
}

void ws_stream::receive_answer() {
  const auto count = read_some(answer_->room());
  if (count == 0)
    return;
  answer_->took(count, std::chrono::system_clock::now());
  if (answer_->where() == upgrade_head::state::reading)
    return end_turn_later();
  auto& answer = *std::exchange(answer_, nullptr);
  if (answer.where() == upgrade_head::state::accepted && !codec_.complete_upgrade(answer.key_answer(), answer.frames()))
    answer.reject_key_answer();
  wants_input_ = false;
  owner_->on_answer();
}

void ws_stream::receive() {
  if (role_ == ws_role::server) // Beast writes no response once it has read a close frame
    flush();
  if (!link_.socket().is_open())
    return;
  if (answer_ != nullptr)
    return receive_answer();
  if (codec_.needs_bytes())
    codec_.took(read_some(codec_.room()));
  for (auto left = frames_per_turn; left > 0 && wants_input_ && !codec_.needs_bytes(); --left) {
    const auto input = codec_.next();
    if (input.what == ws_input::kind::close || input.what == ws_input::kind::violation)
      return answer_close(input);
    if (input.what == ws_input::kind::ping) {
      outbox_.add_pongs();
      flush();
      owner_->on_ping();
    } else if (input.what != ws_input::kind::nothing && !is_closing_) {
      wants_input_ = false;
      owner_->on_message(input.payload, input.what == ws_input::kind::text);
      // A tick is passed on before the next tick is decoded. A request that was answered on the spot may have been
      // costly, so other sockets come first.
      if (role_ == ws_role::client || has_sent_in_turn_)
        return;
    }
    if (!link_.socket().is_open())
      return;
  }
  if (wants_input_ && !waits_to_read_)
    read_next();
}

void ws_stream::answer_close(const ws_input& last) {
  const bool is_violation = last.what == ws_input::kind::violation;
  wants_input_ = false;
  ending_ = ws_ending{{}, is_violation, last.code, std::string{last.payload}};
  is_closing_ = true;
  outbox_.add_last_reply();
  flush();
  if (link_.socket().is_open())
    call_owner();
}

// -- writing ----------------------------------------------------------------------------------------------------------

bool ws_stream::send(std::string_view text, std::uint64_t mark) {
  if (is_closing_)
    return true;
  if (queued_bytes() + text.size() > std::min(ws_outbox::batch_bytes, outbox_.bytes_max()))
    flush();
  if (queued_bytes() + text.size() > outbox_.bytes_max())
    return false;
  if (has_sent_in_turn_ || is_blocked_) {
    if (!outbox_.add_message(text, mark))
      return false;
    if (queued_bytes() >= ws_outbox::batch_bytes)
      flush();
  } else {
    outbox_.batch_message(text);
    write_batch();
  }
  has_sent_in_turn_ = true;
  owes_drained_ = role_ == ws_role::server;
  end_turn_later();
  return true;
}

void ws_stream::ping() {
  outbox_.add_ping();
  flush();
}

void ws_stream::close(std::uint16_t code, std::string_view reason) {
  if (std::exchange(is_closing_, true))
    return;
  outbox_.add_close(code, reason);
  owes_drained_ = role_ == ws_role::server;
  codec_.keep_message(); // the owner may still look at it
  flush();
  read_next();
}

void ws_stream::flush() {
  while (!is_blocked_ && outbox_.has_waiting()) {
    outbox_.batch_waiting([this](std::uint64_t mark) { return owner_->may_write(mark); });
    write_batch();
  }
}

/// Afterwards the batch is empty, or the stream is blocked.
void ws_stream::write_batch() {
  auto& socket = link_.socket();
  while (!outbox_.unwritten().empty() && !write_error_ && socket.is_open()) {
    const auto rest = outbox_.unwritten();
    const auto step =
        tls_ != nullptr
            ? tls_->write(rest.data(), rest.size())
            : plain_step(::send(socket.native_handle(), rest.data(), rest.size(), MSG_DONTWAIT | MSG_NOSIGNAL),
                         tls_outcome::wants_write);
    outbox_.wrote(step.bytes);
    if (has_to_wait(step)) {
      is_blocked_ = true;
      socket.async_wait(wait_type_of(step.outcome), [this, owner = weak_owner_.lock()](const error_code&) {
        is_blocked_ = false;
        write_batch();
        flush();
        end_turn_later();
      });
      if (!std::exchange(has_batch_waited_, true))
        owner_->on_write_blocked();
      return;
    }
    if (step.outcome != tls_outcome::done) {
      write_error_ = error_of_step(step, tls_);
      owner_->on_write_failed();
    }
  }
  outbox_.clear_batch();
  has_batch_waited_ = false;
}

} // namespace cafnode::net
