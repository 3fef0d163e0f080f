#include "chaos/stage/own_proxies.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <doctest/doctest.h>

#include <poll.h>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;
using namespace std::string_literals;
using boost::asio::ip::tcp;

namespace {

/// What comes next: bytes, "end", "reset", or "nothing" within the time.
std::string next_on(tcp::socket& socket, std::chrono::milliseconds within = 10s) {
  pollfd ready{socket.native_handle(), POLLIN, 0};
  if (::poll(&ready, 1, static_cast<int>(within.count())) == 0)
    return "nothing";
  std::string bytes(64, '\0');
  boost::system::error_code error;
  bytes.resize(socket.read_some(boost::asio::buffer(bytes), error));
  return !error ? bytes : error == boost::asio::error::eof ? "end" : "reset";
}

void say(tcp::socket& socket, const std::string& bytes) {
  boost::asio::write(socket, boost::asio::buffer(bytes));
}

std::string connect_request(std::uint16_t port) {
  return "\5\1\0\3\tlocalhost"s + static_cast<char>(port / 256) + static_cast<char>(port % 256);
}

/// One proxy, and a connection through it.
struct proxied_pair {
  proxied_pair() { connect(); }

  tcp::socket dial() {
    const auto proxy = shim->status().front();
    tcp::socket socket{io};
    socket.connect({boost::asio::ip::make_address(proxy.address), proxy.port});
    return socket;
  }

  void connect() {
    node = dial();
    for (const auto& message : {"\5\1\2"s, "\1\1u\1p"s, connect_request(port)}) {
      say(node, message);
      REQUIRE(next_on(node).size() == (message.size() > 5 ? 10 : 2));
    }
    exchange = listener.accept();
  }

  std::uint64_t strike(socks_fault fault, std::chrono::milliseconds lasts = {}) {
    return shim->begin({"proxy-1"}, fault, lasts);
  }

  boost::asio::io_context io;
  tcp::acceptor listener{io, {boost::asio::ip::address_v4::loopback(), 0}};
  std::uint16_t port = listener.local_endpoint().port();
  std::unique_ptr<proxy_shim> shim = proxy_shim::open({"proxy-1"}, {"u", "p", port}).value();
  tcp::socket node{io};
  tcp::socket exchange{io};
};

/// Fed byte by byte.
socks_handshake::step step_after(const std::string& bytes) {
  const socks_access access{"u", "p", 9443};
  socks_handshake handshake{access};
  for (std::size_t at = 0; at < bytes.size() && handshake.missing() > 0; ++at)
    static_cast<void>(handshake.take(bytes.substr(at, 1)));
  return handshake.current();
}

} // namespace

TEST_CASE("a proxy of the stage wants its login, and leads only to the exchange") {
  using step = socks_handshake::step;
  CHECK(step_after("\5\2\0\2\1\1u\1p"s + connect_request(9443)) == step::granted);
  CHECK(step_after("\5\1\2\1\1u\1p\5\1\0\1\177\0\0\1\x24\xe3"s) == step::granted);
  CHECK(step_after("\5\1\0"s) == step::refused);
  CHECK(step_after("\5\1\2\1\1u\1q") == step::refused);
  CHECK(step_after("\5\1\2\1\1u\1p" + connect_request(9444)) == step::refused);
  CHECK(step_after("\5\1\2\1\1u\1p\5\1\0\1\177\0\0\2\x24\xe3"s) == step::refused);
}

TEST_CASE_FIXTURE(proxied_pair, "a killed proxy resets both sides, refuses dials, and is back on its port") {
  CHECK(exchange.remote_endpoint().address().to_string() == "127.0.0.11");
  const auto fault = strike({socks_fault::kind::kill});
  CHECK(next_on(node) == "reset");
  CHECK(next_on(exchange) == "reset");
  CHECK_THROWS(dial());
  shim->heal(fault);
  connect();
  CHECK(shim->status().front().longest_hold == 0ms);
}

TEST_CASE_FIXTURE(proxied_pair, "a stalled proxy answers and carries nothing until it is healed") {
  const auto fault = strike({socks_fault::kind::stall});
  auto newcomer = dial();
  say(newcomer, "\5\1\2");
  say(node, "order");
  say(exchange, "tick");
  for (auto* each : {&newcomer, &node, &exchange})
    CHECK(next_on(*each, 100ms) == "nothing");
  shim->heal(fault);
  CHECK(next_on(exchange) == "order");
  CHECK(next_on(node) == "tick");
  CHECK(shim->status().front().longest_hold >= 300ms);
}

TEST_CASE_FIXTURE(proxied_pair, "a lagging proxy delays each way") {
  strike({socks_fault::kind::lag, 100ms});
  const auto began = std::chrono::steady_clock::now();
  say(node, "ping");
  say(exchange, next_on(exchange));
  CHECK(next_on(node) == "ping");
  CHECK(std::chrono::steady_clock::now() - began >= 200ms);
}

TEST_CASE_FIXTURE(proxied_pair, "a late proxy drops the node, holds the far side open and delivers in the end") {
  const auto fault = strike({socks_fault::kind::late, 500ms});
  say(node, "order");
  CHECK(next_on(node) == "reset");
  auto far_side = std::move(exchange);
  connect();
  CHECK(shim->status().front().clients_max == 1);
  CHECK(next_on(far_side, 100ms) == "nothing");
  shim->heal(fault);
  CHECK(next_on(far_side) == "order");
  CHECK(next_on(far_side) == "end");
}

TEST_CASE_FIXTURE(proxied_pair, "a proxy's fault heals by itself after its time") {
  strike({socks_fault::kind::stall}, 50ms);
  say(node, "order");
  CHECK(next_on(exchange) == "order");
  CHECK(shim->status().front().faults == 0);
}

TEST_CASE_FIXTURE(proxied_pair, "a proxy closes what is beyond 256 connections") {
  std::vector<tcp::socket> more;
  while (more.size() < 256)
    more.push_back(dial());
  CHECK(next_on(more.back()) == "end");
  CHECK(shim->status().front().clients_max == 257);
}

TEST_CASE("active is the proxy with most sessions, and like random never one with a fault") {
  const std::vector<proxy_status> all{{"proxy-1", "a", 1, 1}, {"proxy-2", "b"}, {"proxy-3", "c"}};
  base::rng chance{1};
  using names = std::vector<std::string>;
  CHECK(proxies_meant("active", all, {"a", "a", "a", "b", "c", "c"}, chance) == names{"proxy-3"});
  CHECK(proxies_meant("active", all, {"a"}, chance).empty());
  CHECK(proxies_meant("random", {all[0], all[1]}, {}, chance) == names{"proxy-2"});
  CHECK(proxies_meant("random", all, {}, chance).size() == 1);
  CHECK(proxies_meant("proxy-1", all, {}, chance) == names{"proxy-1"});
  CHECK(proxies_meant("", all, {}, chance).size() == 3);
}
