#include "clients/cpp/web_socket.hpp"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket.hpp>

#include <optional>

namespace cafnode::strategy {

namespace wire {

namespace asio = boost::asio;
using asio::ip::tcp;

/// TCP with or without TLS as one type, so that Beast's code is there once.
class transport {
public:
  using executor_type = asio::any_io_executor;

  transport(const executor_type& executor, asio::ssl::context* tls) : tcp_{executor} {
    if (tls != nullptr)
      tls_.emplace(tcp_, *tls);
  }

  [[nodiscard]] executor_type get_executor() noexcept { return tcp_.get_executor(); }

  [[nodiscard]] tcp::socket& next_layer() noexcept { return tcp_; }

  [[nodiscard]] asio::ssl::stream<tcp::socket&>* tls() noexcept { return tls_ ? &*tls_ : nullptr; }

  template<class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    if (tls_)
      tls_->async_read_some(buffers, std::forward<Handler>(handler));
    else
      tcp_.async_read_some(buffers, std::forward<Handler>(handler));
  }

  template<class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    if (tls_)
      tls_->async_write_some(buffers, std::forward<Handler>(handler));
    else
      tcp_.async_write_some(buffers, std::forward<Handler>(handler));
  }

private:
  tcp::socket tcp_;
  std::optional<asio::ssl::stream<tcp::socket&>> tls_;
};

/// The WebSocket has had its closing handshake, so TLS needs none.
template<class Handler>
void async_teardown(boost::beast::role_type, transport& of, Handler&& handler) {
  boost::system::error_code ignored;
  of.next_layer().close(ignored);
  asio::post(of.get_executor(),
             boost::beast::bind_front_handler(std::forward<Handler>(handler), boost::system::error_code{}));
}

} // namespace wire

outcome<tls_context> make_tls_context(const std::string& ca_file) {
  namespace ssl = boost::asio::ssl;
  auto made = std::make_shared<ssl::context>(ssl::context::tls_client);
  SSL_CTX_set_min_proto_version(made->native_handle(), TLS1_2_VERSION);
  made->set_verify_mode(ssl::verify_peer);
  boost::system::error_code fault;
  if (ca_file.empty())
    made->set_default_verify_paths(fault);
  else
    made->load_verify_file(ca_file, fault);
  if (!fault)
    return made;
  return base::failure{error{error_kind::refused, "bad_request",
                             "no certificate authority can be read from " +
                                 (ca_file.empty() ? "the system's store" : ca_file + ", which has to be a PEM file")}};
}

class web_socket::stream : public std::enable_shared_from_this<stream> {
public:
  stream(const boost::asio::any_io_executor& executor, node_address where, tls_context tls, socket_listener& listener)
      : where_{std::move(where)},
        tls_{std::move(tls)},
        listener_{&listener},
        resolver_{executor},
        socket_{executor, where_.uses_tls ? tls_.get() : nullptr},
        close_timer_{executor} {}

  void dial() {
    resolver_.async_resolve(where_.host, where_.port, [self = shared_from_this()](error_code fault, const auto& found) {
      if (self->goes_on(fault))
        self->connect(found);
    });
  }

  void send(std::string text) {
    sending_ = std::move(text);
    socket_.async_write(boost::asio::buffer(sending_), [self = shared_from_this()](error_code fault, std::size_t) {
      // After a failed write the read still brings the node's last messages, and its reason.
      if (!fault && self->listener_ != nullptr)
        self->listener_->on_sent();
    });
  }

  void ping() {
    if (!std::exchange(is_pinging_, true))
      socket_.async_ping({}, [self = shared_from_this()](error_code) { self->is_pinging_ = false; });
  }

  void close() {
    constexpr std::chrono::milliseconds close_wait{100};
    if (std::exchange(listener_, nullptr) == nullptr)
      return;
    if (!socket_.is_open())
      return abort();
    socket_.async_close(boost::beast::websocket::close_code::normal,
                        [self = shared_from_this()](error_code) { self->abort(); });
    close_timer_.expires_after(close_wait);
    close_timer_.async_wait([self = shared_from_this()](error_code fault) {
      // The node is silent. A request that is not delivered yet must never arrive.
      self->socket_.next_layer().next_layer().set_option(boost::asio::socket_base::linger{true, 0}, fault);
      self->abort();
    });
  }

  /// Starts nothing, so that it is safe while the event loop is being destroyed.
  void abort() {
    error_code ignored;
    listener_ = nullptr;
    resolver_.cancel();
    close_timer_.cancel();
    socket_.next_layer().next_layer().close(ignored);
  }

  [[nodiscard]] bool is_closing() const noexcept { return listener_ == nullptr; }

private:
  using error_code = boost::system::error_code;

  bool goes_on(error_code fault, std::string_view why = {}) {
    auto* listener = listener_;
    if (fault && listener != nullptr) {
      abort();
      listener->on_closed(why.empty() ? fault.message() : std::string{why});
    }
    return !fault && listener != nullptr;
  }

  void connect(const wire::tcp::resolver::results_type& found) {
    boost::asio::async_connect(socket_.next_layer().next_layer(), found,
                               [self = shared_from_this()](error_code fault, const wire::tcp::endpoint&) {
                                 if (self->goes_on(fault))
                                   self->secure();
                               });
  }

  void secure() {
    error_code fault;
    socket_.next_layer().next_layer().set_option(wire::tcp::no_delay{true}, fault);
    auto* tls = socket_.next_layer().tls();
    if (tls == nullptr)
      return upgrade();
    auto* handle = tls->native_handle();
    const bool is_checked =
        X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(handle), where_.host.c_str()) == 1 ||
        (SSL_set1_host(handle, where_.host.c_str()) == 1 &&
         SSL_ctrl(handle, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, where_.host.data()) == 1);
    if (!is_checked) {
      goes_on(boost::asio::error::invalid_argument, "no certificate can have this name");
      return;
    }
    tls->async_handshake(boost::asio::ssl::stream_base::client, [self = shared_from_this(), handle](error_code failed) {
      const auto verdict = SSL_get_verify_result(handle);
      const auto why = verdict != X509_V_OK
                           ? std::string{"its certificate is not accepted: "} + X509_verify_cert_error_string(verdict)
                           : "TLS has failed: " + failed.message();
      if (self->goes_on(failed, why))
        self->upgrade();
    });
  }

  void upgrade() {
    socket_.read_message_max(message_bytes_max);
    socket_.auto_fragment(false);
    socket_.control_callback([this](boost::beast::websocket::frame_type type, boost::beast::string_view) {
      if (type == boost::beast::websocket::frame_type::pong && listener_ != nullptr)
        listener_->on_pong();
    });
    socket_.async_handshake(response_, where_.authority, where_.path, [self = shared_from_this()](error_code fault) {
      const bool is_declined = fault == boost::beast::websocket::error::upgrade_declined;
      if (!self->goes_on(fault, is_declined ? "it answers HTTP " + std::to_string(self->response_.result_int()) : ""))
        return;
      self->read();
      self->listener_->on_open();
    });
  }

  void read() {
    socket_.async_read(received_, [self = shared_from_this()](error_code fault, std::size_t) { self->on_read(fault); });
  }

  void on_read(error_code fault) {
    const auto& reason = socket_.reason().reason;
    if (!goes_on(fault, reason.empty() ? "the connection was lost" : std::string_view{reason.data(), reason.size()}))
      return;
    listener_->on_message({static_cast<const char*>(received_.data().data()), received_.size()});
    received_.clear();
    if (listener_ != nullptr)
      read();
  }

  node_address where_;
  tls_context tls_;
  socket_listener* listener_; // null once it is closed
  wire::tcp::resolver resolver_;
  boost::beast::websocket::stream<wire::transport, false> socket_;
  boost::asio::steady_timer close_timer_;
  boost::beast::websocket::response_type response_;
  boost::beast::flat_buffer received_;
  std::string sending_;
  bool is_pinging_ = false;
};

web_socket::web_socket(const boost::asio::any_io_executor& executor, node_address where, tls_context tls,
                       socket_listener& listener)
    : stream_{std::make_shared<stream>(executor, std::move(where), std::move(tls), listener)} {
  stream_->dial();
}

web_socket::~web_socket() {
  if (!stream_->is_closing())
    stream_->abort();
}

void web_socket::send(std::string text) {
  stream_->send(std::move(text));
}

void web_socket::ping() {
  stream_->ping();
}

void web_socket::close() {
  stream_->close();
}

} // namespace cafnode::strategy
