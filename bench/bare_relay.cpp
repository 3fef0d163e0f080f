#include "bench/bare_relay.hpp"

#include "runtime/net/asio_types.hpp"

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/websocket.hpp>

#include <list>
#include <map>
#include <thread>

namespace cafnode::bench {

namespace {

/// One connection. What it reads is written to all of `others`.
struct relay_end {
  relay_end(net::tcp_socket socket, std::list<relay_end>& to) : stream{std::move(socket)}, others{to} {
    net::error_code ignored;
    stream.next_layer().set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
    stream.auto_fragment(false);
  }

  /// It leaves `own` when its peer has gone.
  void pass_on(std::list<relay_end>& own) {
    stream.async_read(buffer, [this, &own](net::error_code failed, std::size_t) {
      if (failed) {
        own.remove_if([this](const relay_end& each) { return &each == this; });
        return;
      }
      for (auto& each : others)
        each.stream.write(buffer.data(), failed);
      buffer.clear();
      pass_on(own);
    });
  }

  boost::beast::websocket::stream<net::tcp_socket, false> stream;
  boost::beast::flat_buffer buffer;
  std::list<relay_end>& others;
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
    auto& end = exchange.emplace_back(std::move(socket), clients);
    end.stream.handshake("localhost", path, failed);
    end.pass_on(exchange);
  }

  void accept() {
    listener.async_accept([this](net::error_code failed, net::tcp_socket socket) {
      boost::beast::flat_buffer buffer;
      boost::beast::http::request<boost::beast::http::empty_body> request;
      boost::beast::http::read(socket, buffer, request, failed);
      auto& [exchange, clients] = paths[std::string{request.target()}];
      auto& end = clients.emplace_back(std::move(socket), exchange);
      end.stream.accept(request, failed);
      end.pass_on(clients);
      accept();
    });
  }

  boost::asio::io_context io{1};
  boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, net::io_executor> listener{
      io.get_executor(), {boost::asio::ip::address_v4::loopback(), 0}};
  std::uint16_t port = listener.local_endpoint().port();
  std::map<std::string, relayed_path> paths;
  std::thread thread;
};

bare_relay::bare_relay(std::uint16_t exchange_port, std::vector<std::string> paths)
    : machinery_{std::make_unique<machinery>()} {
  machinery_->thread = std::thread{[&all = *machinery_, exchange_port, paths = std::move(paths)] {
    for (const auto& each : paths)
      all.dial(exchange_port, each);
    all.accept();
    all.io.run();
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
