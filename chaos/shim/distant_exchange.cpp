#include "chaos/shim/distant_exchange.hpp"

#include "chaos/shim/tcp_relay.hpp"

#include <boost/asio/post.hpp>

#include <memory>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr way to_exchange{0, 1};

} // namespace

distant_exchange::distant_exchange(boost::asio::io_context& io, std::uint16_t exchange_port,
                                   std::chrono::microseconds one_way)
    : delays_{{0, 0}, distances::none, 1},
      exchange_{boost::asio::ip::address_v4::loopback(), exchange_port},
      acceptor_{io, {exchange_.address(), 0}},
      pause_{io} {
  way_fault distance{{to_exchange, to_exchange.back()}, {}};
  distance.weather.delay = one_way;
  delays_.begin(distance, base::clock::now());
  accept();
}

void distant_exchange::cut() {
  boost::asio::post(acceptor_.get_executor(), [this] {
    delays_.begin({{to_exchange, to_exchange.back()}, {.is_cut = true}}, base::clock::now());
  });
}

void distant_exchange::accept() {
  acceptor_.async_accept([this](const boost::system::error_code& error, boost::asio::ip::tcp::socket socket) {
    if (error) { // out of files, perhaps
      pause_.expires_after(std::chrono::milliseconds{100});
      return pause_.async_wait([this](const boost::system::error_code&) { accept(); });
    }
    std::make_shared<tcp_relay>(delays_, to_exchange, std::move(socket))->start(exchange_.address(), exchange_);
    accept();
  });
}

} // namespace cafnode::chaos
