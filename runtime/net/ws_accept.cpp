#include "runtime/net/ws_accept.hpp"

#include "runtime/net/ws_stream.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::net {

namespace {

// A small kernel buffer lets the sender notice a slow reader while the queued data is still recent.
constexpr int send_buffer_bytes = 128 << 10;
constexpr std::chrono::milliseconds close_answer_timeout{5'000};

class accepted_session final : public ws_session,
                               public ws_stream_owner,
                               public std::enable_shared_from_this<accepted_session> {
public:
  accepted_session(basic_link_stream<stream_socket> stream, ws_upgrade upgrade,
                   std::function<void(ws_session*)> on_dropped)
      : upgrade_{std::move(upgrade)},
        on_dropped_{std::move(on_dropped)},
        write_deadline_{stream.get_executor()},
        idle_timer_{stream.get_executor()},
        stream_{std::move(stream), ws_role::server, {upgrade_.message_bytes_max, upgrade_.queue_bytes_max}} {}

  accepted_session(const accepted_session&) = delete;
  accepted_session& operator=(const accepted_session&) = delete;

  ~accepted_session() override { release(); }

  void accept() {
    stream_.accept(shared_from_this(), upgrade_.key, upgrade_.protocol);
    if (is_dropped_)
      return;
    was_opened_ = true;
    upgrade_.handler->on_open(shared_from_this());
    watch_silence();
    stream_.read_next();
  }

  void send(std::string text) override {
    if (is_open() && !stream_.send(text))
      drop();
  }

  /// What only waits for the end of the turn is no backlog of the client's.
  [[nodiscard]] std::size_t queued_bytes() const noexcept override {
    return stream_.is_blocked() ? stream_.queued_bytes() : 0;
  }

  [[nodiscard]] bool is_open() const noexcept override { return was_opened_ && !is_dropped_ && !is_closing_; }

  void close(std::uint16_t code, std::string reason) override {
    if (!is_open())
      return;
    is_closing_ = true;
    stream_.close(code, reason);
  }

  void drop() override {
    if (std::exchange(is_dropped_, true))
      return;
    stream_.flush();
    stream_.drop();
    write_deadline_.cancel();
    idle_timer_.cancel();
    release();
    report_closed();
  }

private:
  void report_closed() {
    if (std::exchange(was_opened_, false))
      boost::asio::post(idle_timer_.get_executor(), [handler = upgrade_.handler] { handler->on_closed(); });
  }

  void release() {
    if (const auto on_dropped = std::exchange(on_dropped_, nullptr))
      on_dropped(this);
  }

  void on_message(std::string_view message, bool is_text) override {
    if (!is_text)
      return close(ws_unsupported_data, "messages are text");
    upgrade_.handler->on_message(message);
    stream_.read_next();
  }

  void on_drained() override {
    if (is_closing_)
      start_write_deadline(std::min(upgrade_.write_timeout, close_answer_timeout));
    else
      upgrade_.handler->on_drained();
  }

  void on_ended(const ws_ending& how) override {
    if (how.is_violation) { // the client may still be writing, and a reset would hide the close code from it
      is_closing_ = true;
      report_closed();
      start_write_deadline(std::min(upgrade_.write_timeout, close_answer_timeout));
      return stream_.discard_until_end();
    }
    if (!how.error)
      stream_.drop_in_order();
    drop();
  }

  void on_write_blocked() override { start_write_deadline(upgrade_.write_timeout); }

  void on_write_failed() override { drop(); }

  void start_write_deadline(std::chrono::milliseconds span) {
    write_deadline_.expires_after(span);
    write_deadline_.async_wait([self = shared_from_this()](const error_code& cancelled) {
      const bool is_due = !cancelled && self->write_deadline_.expiry() <= std::chrono::steady_clock::now();
      if (is_due && (self->is_closing_ || self->stream_.is_blocked()))
        self->drop();
    });
  }

  /// The second half of the timeout counts from the ping, so a pause of this process drops nobody unasked.
  void watch_silence() {
    const auto now = std::chrono::steady_clock::now();
    const auto half = upgrade_.idle_timeout / 2;
    const bool is_quiet = now >= stream_.heard_at() + half;
    if (is_quiet && std::exchange(received_at_ping_, stream_.bytes_received()) == stream_.bytes_received())
      return drop();
    if (is_quiet)
      stream_.ping();
    if (is_dropped_)
      return;
    idle_timer_.expires_at((is_quiet ? now : stream_.heard_at()) + half);
    idle_timer_.async_wait([weak = weak_from_this()](const error_code& cancelled) {
      if (const auto self = weak.lock(); self && !cancelled)
        self->watch_silence();
    });
  }

  ws_upgrade upgrade_;
  std::function<void(ws_session*)> on_dropped_;
  steady_timer write_deadline_;
  steady_timer idle_timer_;
  ws_stream stream_;
  std::optional<std::uint64_t> received_at_ping_;
  bool was_opened_ = false;
  bool is_closing_ = false;
  bool is_dropped_ = false;
};

} // namespace

std::shared_ptr<ws_session> accept_websocket(basic_link_stream<stream_socket> stream, ws_upgrade upgrade,
                                             std::function<void(ws_session*)> on_dropped) {
  error_code ignored; // a unix socket has no TCP options
  stream.socket().set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
  stream.socket().set_option(boost::asio::socket_base::send_buffer_size{send_buffer_bytes}, ignored);
  const auto loop = stream.get_executor();
  auto session = std::make_shared<accepted_session>(std::move(stream), std::move(upgrade), std::move(on_dropped));
  boost::asio::post(loop, [session] { session->accept(); }); // the caller must know it before it can be dropped
  return session;
}

} // namespace cafnode::net
