#include "runtime/net/ws_accept.hpp"

#include <boost/asio/post.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>

#include <deque>
#include <optional>
#include <sys/socket.h>
#include <utility>

namespace cafnode::net {

/// What Beast reads from. Its own writes, the handshake and control frames, go through the session's queue: the session
/// frames messages itself, and writes them without the cost of an asynchronous operation for each.
class served_stream : public basic_link_stream<stream_socket> {
public:
  /// `enqueue` is answered by `control_written`, perhaps at once.
  served_stream(basic_link_stream stream, std::function<void(std::string)> enqueue)
      : basic_link_stream{std::move(stream)}, enqueue_{std::move(enqueue)}, written_{get_executor()} {}

  template<class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    auto bytes = boost::beast::buffers_to_string(buffers);
    written_.expires_at(steady_timer::time_point::max());
    written_.async_wait([this, size = bytes.size(), done = std::forward<Handler>(handler)](const error_code&) mutable {
      done(socket().is_open() ? error_code{} : boost::asio::error::operation_aborted, size);
    });
    enqueue_(std::move(bytes));
  }

  /// Or the socket is closed.
  void control_written() { written_.cancel(); }

  /// One try, without waiting.
  [[nodiscard]] tls_step write_now(std::string_view bytes) {
    if (tls() != nullptr)
      return tls()->write(bytes.data(), bytes.size());
    const auto sent = ::send(socket().native_handle(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent >= 0)
      return {tls_outcome::done, static_cast<std::size_t>(sent)};
    return {errno == EAGAIN || errno == EINTR ? tls_outcome::wants_write : tls_outcome::failed, 0};
  }

private:
  std::function<void(std::string)> enqueue_;
  steady_timer written_; // never expires: it holds Beast's handler
};

/// Beast calls this when it gives up on a connection.
inline void beast_close_socket(served_stream& stream) {
  stream.close();
}

/// Beast calls this after the close frames. It does not wait for the client's FIN.
template<class Handler>
void async_teardown(boost::beast::role_type /*role*/, served_stream& stream, Handler&& handler) {
  stream.finish_sending();
  boost::asio::post(stream.get_executor(),
                    boost::beast::bind_front_handler(std::forward<Handler>(handler), error_code{}));
}

namespace {

// A small kernel buffer lets the sender notice a slow reader while the queued data is still recent.
constexpr int send_buffer_bytes = 128 << 10;
constexpr std::chrono::seconds ws_handshake_timeout{5};

/// A whole text message as a server sends it (RFC 6455, 5.2).
std::string text_frame(std::string_view text) {
  const std::size_t size_bytes = text.size() < 126 ? 0 : text.size() <= 0xffff ? 2 : 8;
  std::string frame;
  frame.reserve(2 + size_bytes + text.size());
  frame += '\x81';
  frame += static_cast<char>(size_bytes == 0 ? text.size() : size_bytes == 2 ? 126 : 127);
  for (auto left = size_bytes; left > 0; --left)
    frame += static_cast<char>(text.size() >> (8 * (left - 1)) & 0xffU);
  frame += text;
  return frame;
}

struct queued_frame {
  std::string bytes;
  std::size_t message_bytes = 0;
  bool is_control = false; // Beast's, which waits for it
};

class accepted_session final : public ws_session, public std::enable_shared_from_this<accepted_session> {
public:
  accepted_session(basic_link_stream<stream_socket> stream, ws_upgrade upgrade,
                   std::function<void(ws_session*)> on_dropped)
      : socket_{std::move(stream), [this](std::string bytes) { send_control(std::move(bytes)); }},
        upgrade_{std::move(upgrade)},
        on_dropped_{std::move(on_dropped)},
        write_deadline_{socket_.get_executor()} {}

  accepted_session(const accepted_session&) = delete;
  accepted_session& operator=(const accepted_session&) = delete;

  ~accepted_session() override { release(); }

  void accept() {
    namespace http = boost::beast::http;
    configure();
    http::request<http::empty_body> request{http::verb::get, "/", 11};
    request.set(http::field::host, "localhost");
    request.set(http::field::connection, "upgrade");
    request.set(http::field::upgrade, "websocket");
    request.set(http::field::sec_websocket_version, "13");
    request.set(http::field::sec_websocket_key, upgrade_.key);
    socket_.async_accept(request, [self = shared_from_this()](const error_code& error) { self->on_accepted(error); });
  }

  void send(std::string text) override {
    if (!is_open() || !socket_.is_open()) // nothing follows the answer to the client's close frame
      return;
    queued_bytes_ += text.size();
    if (queued_bytes_ > upgrade_.queue_bytes_max)
      return drop();
    queue_.push_back({text_frame(text), text.size()});
    if (!is_waiting_)
      write();
  }

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return queued_bytes_; }

  [[nodiscard]] bool is_open() const noexcept override { return was_opened_ && !is_dropped_ && !closing_; }

  void close(std::uint16_t code, std::string reason) override {
    if (!is_open())
      return;
    closing_.emplace(static_cast<boost::beast::websocket::close_code>(code), reason.substr(0, 123));
    if (queue_.empty())
      send_close();
  }

  void drop() override {
    if (std::exchange(is_dropped_, true))
      return;
    write_deadline_.cancel();
    socket_.next_layer().close();
    socket_.next_layer().control_written();
    release();
    if (was_opened_)
      boost::asio::post(socket_.get_executor(), [handler = upgrade_.handler] { handler->on_closed(); });
  }

private:
  void configure() {
    namespace websocket = boost::beast::websocket;
    error_code ignored; // a unix socket has no TCP options
    socket_.next_layer().socket().set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
    socket_.next_layer().socket().set_option(boost::asio::socket_base::send_buffer_size{send_buffer_bytes}, ignored);
    socket_.read_message_max(upgrade_.message_bytes_max);
    socket_.auto_fragment(false);
    socket_.set_option(websocket::stream_base::timeout{ws_handshake_timeout, upgrade_.idle_timeout, true});
    socket_.set_option(
        websocket::stream_base::decorator{[protocol = upgrade_.protocol](websocket::response_type& response) {
          response.set(boost::beast::http::field::server, "caf-node");
          if (!protocol.empty())
            response.set(boost::beast::http::field::sec_websocket_protocol, protocol);
        }});
  }

  void release() {
    if (const auto on_dropped = std::exchange(on_dropped_, nullptr))
      on_dropped(this);
  }

  void on_accepted(const error_code& error) {
    if (error || is_dropped_)
      return drop();
    was_opened_ = true;
    upgrade_.handler->on_open(shared_from_this());
    read();
  }

  void read() {
    received_.clear();
    socket_.async_read(received_,
                       [self = shared_from_this()](const error_code& error, std::size_t) { self->on_read(error); });
  }

  void on_read(const error_code& error) {
    if (error || is_dropped_)
      return drop();
    if (!socket_.got_text())
      close(1003, "messages are text");
    if (is_open())
      upgrade_.handler->on_message({static_cast<const char*>(received_.data().data()), received_.size()});
    read();
  }

  void start_write_deadline() {
    write_due_ = std::chrono::steady_clock::now() + upgrade_.write_timeout;
    if (!std::exchange(is_watching_writes_, true))
      watch_writes();
  }

  /// One timer serves many writes: setting one for each costs as much as the write.
  void watch_writes() {
    write_deadline_.expires_at(write_due_);
    write_deadline_.async_wait([self = shared_from_this()](const error_code& cancelled) {
      self->is_watching_writes_ = !cancelled && !self->is_dropped_ && (self->closing_ || !self->queue_.empty());
      if (self->is_watching_writes_)
        self->write_due_ <= std::chrono::steady_clock::now() ? self->drop() : self->watch_writes();
    });
  }

  /// It goes ahead of all messages that have not begun, and a close frame takes their place.
  void send_control(std::string bytes) {
    if (is_dropped_)
      return socket_.next_layer().control_written();
    const auto ahead = is_waiting_ ? 1 : 0;
    for (; bytes.starts_with('\x88') && std::ssize(queue_) > ahead; queue_.pop_back())
      queued_bytes_ -= queue_.back().message_bytes;
    queue_.insert(queue_.begin() + ahead, {std::move(bytes), 0, true});
    if (!is_waiting_)
      write();
  }

  void write() {
    while (!queue_.empty()) {
      const auto& front = queue_.front();
      const auto step = socket_.next_layer().write_now(std::string_view{front.bytes}.substr(front_written_));
      if (step.outcome == tls_outcome::wants_read || step.outcome == tls_outcome::wants_write)
        return wait_for_socket(step.outcome);
      if (step.outcome != tls_outcome::done)
        return drop();
      front_written_ += step.bytes;
      if (front_written_ < front.bytes.size())
        continue;
      if (front.is_control)
        socket_.next_layer().control_written();
      queued_bytes_ -= front.message_bytes;
      front_written_ = 0;
      has_front_waited_ = false;
      queue_.pop_front();
    }
    if (closing_ && socket_.is_open())
      send_close();
    else
      tell_drained();
  }

  void wait_for_socket(tls_outcome wanted) {
    if (!std::exchange(has_front_waited_, true))
      start_write_deadline();
    is_waiting_ = true;
    socket_.next_layer().socket().async_wait(wanted == tls_outcome::wants_read ? stream_socket::wait_read
                                                                               : stream_socket::wait_write,
                                             [self = shared_from_this()](const error_code& error) {
                                               self->is_waiting_ = false;
                                               error || self->is_dropped_ ? self->drop() : self->write();
                                             });
  }

  void tell_drained() {
    if (was_opened_ && !std::exchange(owes_drained_, true))
      boost::asio::post(socket_.get_executor(), [self = shared_from_this()] {
        self->owes_drained_ = false;
        if (self->is_open() && self->queue_.empty())
          self->upgrade_.handler->on_drained();
      });
  }

  void send_close() {
    if (std::exchange(has_sent_close_, true))
      return;
    start_write_deadline();
    socket_.async_close(*closing_, [self = shared_from_this()](const error_code&) { self->drop(); });
  }

  boost::beast::websocket::stream<served_stream, false> socket_;
  ws_upgrade upgrade_;
  std::function<void(ws_session*)> on_dropped_;
  steady_timer write_deadline_;
  std::chrono::steady_clock::time_point write_due_{};
  bool is_watching_writes_ = false;
  boost::beast::flat_buffer received_;
  std::deque<queued_frame> queue_; // empty, unless the socket is waited for
  std::size_t front_written_ = 0;
  bool is_waiting_ = false;
  bool has_front_waited_ = false;
  bool owes_drained_ = false;
  bool has_sent_close_ = false;
  std::size_t queued_bytes_ = 0;
  std::optional<boost::beast::websocket::close_reason> closing_;
  bool was_opened_ = false;
  bool is_dropped_ = false;
};

} // namespace

std::shared_ptr<ws_session> accept_websocket(basic_link_stream<stream_socket> stream, ws_upgrade upgrade,
                                             std::function<void(ws_session*)> on_dropped) {
  auto session = std::make_shared<accepted_session>(std::move(stream), std::move(upgrade), std::move(on_dropped));
  session->accept();
  return session;
}

} // namespace cafnode::net
