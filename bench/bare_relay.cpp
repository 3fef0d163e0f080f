#include "bench/bare_relay.hpp"

#include "bench/contest.hpp"
#include "runtime/net/asio_types.hpp"

#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/websocket.hpp>

#include <list>
#include <map>
#include <optional>
#include <thread>

namespace cafnode::bench {

namespace {

/// Plain or TLS in one type, so that Beast is compiled once.
class relay_transport {
public:
  using executor_type = net::io_executor;

  relay_transport(net::tcp_socket socket, ssl_ctx_st* tls) : tcp_{std::move(socket)} {
    using role = boost::asio::ssl::stream_base;
    net::error_code ignored;
    tcp_.set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
    if (auto* session = tls != nullptr ? SSL_new(tls) : nullptr) {
      tls_.emplace(tcp_, session).handshake(SSL_is_server(session) == 1 ? role::server : role::client, ignored);
      SSL_clear_mode(session, SSL_MODE_RELEASE_BUFFERS); // Asio sets it, which costs an allocation for each record
    }
  }

  [[nodiscard]] executor_type get_executor() noexcept { return tcp_.get_executor(); }

  [[nodiscard]] net::tcp_socket& next_layer() noexcept { return tcp_; }

  std::size_t read_some(const auto& buffers, auto&... failed) {
    return tls_ ? tls_->read_some(buffers, failed...) : tcp_.read_some(buffers, failed...);
  }

  std::size_t write_some(const auto& buffers, auto&... failed) {
    return tls_ ? tls_->write_some(buffers, failed...) : tcp_.write_some(buffers, failed...);
  }

  template<class Handler>
  void async_read_some(const auto& buffers, Handler&& handler) {
    if (tls_)
      tls_->async_read_some(buffers, std::forward<Handler>(handler));
    else
      tcp_.async_read_some(buffers, std::forward<Handler>(handler));
  }

  /// Only pongs and close frames come here. They are written at once, so that no other write gets in between.
  template<class Handler>
  void async_write_some(const auto& buffers, Handler&& handler) {
    net::error_code failed;
    const auto size = write_some(buffers, failed);
    boost::asio::post(get_executor(), boost::beast::bind_front_handler(std::forward<Handler>(handler), failed, size));
  }

  template<class Handler>
  friend void async_teardown(boost::beast::role_type role, relay_transport& of, Handler&& handler) {
    boost::beast::websocket::async_teardown(role, of.tcp_, std::forward<Handler>(handler));
  }

private:
  net::tcp_socket tcp_;
  std::optional<boost::asio::ssl::stream<net::tcp_socket&>> tls_;
};

/// One connection. What it reads is written to all of `others`.
struct relay_end {
  relay_end(net::tcp_socket socket, ssl_ctx_st* tls) : stream{std::move(socket), tls} { stream.auto_fragment(false); }

  /// It leaves `own` when its peer has gone.
  void pass_on(std::list<relay_end>& own, std::list<relay_end>& others) {
    stream.async_read(buffer, [this, &own, &others](net::error_code failed, std::size_t) {
      if (failed) {
        own.remove_if([this](const relay_end& each) { return &each == this; });
        return;
      }
      if (quorum != nullptr)
        quorum->commit({static_cast<const char*>(buffer.data().data()), buffer.size()});
      for (auto& each : others)
        each.stream.write(buffer.data(), failed);
      if (quorum != nullptr)
        quorum->settle();
      buffer.clear();
      pass_on(own, others);
    });
  }

  boost::beast::websocket::stream<relay_transport, false> stream;
  boost::beast::flat_buffer buffer;
  bare_quorum* quorum = nullptr;
};

struct relayed_path {
  std::list<relay_end> exchange;
  std::list<relay_end> clients;
};

} // namespace

/// Errors are not reported here: whoever waits for a frame notices them.
struct bare_relay::machinery {
  void dial(std::uint16_t exchange_port, const std::string& path) {
    net::error_code failed;
    net::tcp_socket socket{io};
    socket.connect({boost::asio::ip::address_v4::loopback(), exchange_port}, failed);
    auto& [exchange, clients] = paths[path];
    auto& end = exchange.emplace_back(std::move(socket), tls.client.get());
    end.stream.handshake("localhost", path, failed);
    end.pass_on(exchange, clients);
  }

  void accept() {
    listener.async_accept([this](net::error_code failed, net::tcp_socket socket) {
      boost::beast::flat_buffer buffer;
      boost::beast::http::request<boost::beast::http::empty_body> request;
      std::list<relay_end> newcomer; // its path is not known yet
      auto& end = newcomer.emplace_back(std::move(socket), tls.server.get());
      end.quorum = quorum.get();
      boost::beast::http::read(end.stream.next_layer(), buffer, request, failed);
      auto& [exchange, clients] = paths[std::string{request.target()}];
      clients.splice(clients.end(), newcomer);
      end.stream.accept(request, failed);
      end.pass_on(clients, exchange);
      accept();
    });
  }

  loopback_tls tls;
  std::unique_ptr<bare_quorum> quorum;
  boost::asio::io_context io{1};
  boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, net::io_executor> listener{
      io.get_executor(), {boost::asio::ip::address_v4::loopback(), 0}};
  std::uint16_t port = listener.local_endpoint().port();
  std::map<std::string, relayed_path> paths;
  std::thread thread;
};

bare_relay::bare_relay(std::uint16_t exchange_port, std::vector<std::string> paths, const loopback_tls& tls,
                       std::unique_ptr<bare_quorum> quorum)
    : machinery_{std::make_unique<machinery>()} {
  machinery_->tls = tls;
  machinery_->quorum = std::move(quorum);
  machinery_->thread = std::thread{[&all = *machinery_, exchange_port, paths = std::move(paths)] {
    for (const auto& each : paths)
      all.dial(exchange_port, each);
    all.accept();
    try {
      all.io.run();
    } catch (const std::runtime_error& problem) {
      progress(std::string{"a relay has stopped: "} + problem.what());
    }
  }};
  ::pthread_setname_np(machinery_->thread.native_handle(), "relay");
}

bare_relay::~bare_relay() {
  machinery_->io.stop();
  machinery_->thread.join();
}

std::uint16_t bare_relay::port() const noexcept {
  return machinery_->port;
}

} // namespace cafnode::bench
