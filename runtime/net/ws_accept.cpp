#include "runtime/net/ws_accept.hpp"

#include <boost/asio/post.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>

#include <deque>
#include <optional>
#include <utility>

namespace cafnode::net {

using served_stream = basic_link_stream<stream_socket>;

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

class accepted_session final : public ws_session, public std::enable_shared_from_this<accepted_session> {
public:
  accepted_session(served_stream stream, ws_upgrade upgrade, std::function<void(ws_session*)> on_dropped)
      : socket_{std::move(stream)},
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
    if (!is_open())
      return;
    queued_bytes_ += text.size();
    if (queued_bytes_ > upgrade_.queue_bytes_max)
      return drop();
    queue_.push_back(std::move(text));
    if (queue_.size() == 1)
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

  void write() {
    start_write_deadline();
    socket_.async_write(boost::asio::buffer(queue_.front()),
                        [self = shared_from_this()](const error_code& error, std::size_t) { self->on_written(error); });
  }

  void on_written(const error_code& error) {
    if (error || is_dropped_)
      return drop();

    queued_bytes_ -= queue_.front().size();
    queue_.pop_front();
    if (!queue_.empty())
      write();
    else if (closing_)
      send_close();
    else
      upgrade_.handler->on_drained();
  }

  void send_close() {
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
  std::deque<std::string> queue_; // the front is being written
  std::size_t queued_bytes_ = 0;
  std::optional<boost::beast::websocket::close_reason> closing_;
  bool was_opened_ = false;
  bool is_dropped_ = false;
};

} // namespace

std::shared_ptr<ws_session> accept_websocket(served_stream stream, ws_upgrade upgrade,
                                             std::function<void(ws_session*)> on_dropped) {
  auto session = std::make_shared<accepted_session>(std::move(stream), std::move(upgrade), std::move(on_dropped));
  session->accept();
  return session;
}

} // namespace cafnode::net
