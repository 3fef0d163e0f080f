#include "runtime/net/ws_request.hpp"
#include "tests/runtime/net/ws_peer.hpp"
#include "tests/support/net_served.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <future>
#include <memory>
#include <string>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;

namespace {

const std::string upgrade_request = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: keep-alive, Upgrade\r\n"
                                    "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                                    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";

/// Echoes; `flood` makes it send for as long as the client takes, and `burst` all at once.
class echo_handler final : public net::ws_session_handler {
public:
  std::promise<void> closed;

  void on_open(const std::shared_ptr<net::ws_session>& session) override { session_ = session; }

  void on_message(std::string_view text) override {
    is_flooding_ = text == "flood";
    for (int left = text == "burst" ? 100 : 0; left > 0; --left)
      session_.lock()->send(std::string(100'000, 'x'));
    session_.lock()->send("echo " + std::string{text});
  }

  void on_drained() override {
    if (is_flooding_)
      session_.lock()->send(std::string(100'000, 'x'));
  }

  void on_closed() override { closed.set_value(); }

private:
  std::weak_ptr<net::ws_session> session_;
  bool is_flooding_ = false;
};

/// The first client gets `first`.
net::http_handler upgrading(std::shared_ptr<echo_handler> first, net::ws_upgrade limits = {}) {
  return [first, limits](const net::http_request& request, const std::shared_ptr<net::http_reply>& reply) mutable {
    if (auto refusal = net::why_no_websocket(request))
      return reply->send(std::move(*refusal));
    auto how = limits;
    how.handler = first ? std::exchange(first, nullptr) : std::make_shared<echo_handler>();
    how.key = request.header("sec-websocket-key");
    reply->upgrade(std::move(how));
  };
}

std::string handshake(const net_raw_client& client) {
  client.write(upgrade_request);
  return client.read_until("\r\n\r\n");
}

/// Of fewer than 126 bytes, masked with zeros.
bool closes_soon(echo_handler& handler) {
  return handler.closed.get_future().wait_for(10s) == std::future_status::ready;
}

} // namespace

TEST_CASE("an upgraded request exchanges text messages") {
  const net_served server{upgrading(nullptr)};
  const net_raw_client client{server.port};
  const auto head = handshake(client);
  CHECK(head.starts_with("HTTP/1.1 101"));
  CHECK(head.find("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=") != std::string::npos); // RFC 6455, 1.3
  client.write(client_frame("one") + client_frame("two"));
  CHECK(client.read_until("echo two") == "\x81\x08"
                                         "echo one\x81\x08"
                                         "echo two");
}

TEST_CASE("a request that is no handshake, or whose client does not wait, is refused") {
  const net_served server{upgrading(nullptr)};
  CHECK(net::http_fetch(server.call("/")).value().status == 426);
  const net_raw_client hasty{server.port};
  hasty.write(upgrade_request + client_frame("one"));
  CHECK(hasty.read_until("\r\n").starts_with("HTTP/1.1 400"));
}

TEST_CASE("a binary message and one that is too long close the session with their codes") {
  net::ws_upgrade limits;
  limits.message_bytes_max = 8;
  const net_served server{upgrading(nullptr, limits)};
  const net_raw_client binary{server.port}, verbose{server.port};
  handshake(binary);
  handshake(verbose);
  binary.write(client_frame("one", 0x82));
  verbose.write(client_frame("nine byte"));
  CHECK(binary.read_until("text").substr(2, 2) == "\x03\xeb");
  CHECK(verbose.read_until("\x03\xf1").substr(2, 2) == "\x03\xf1");
}

TEST_CASE("a client can finish writing a message that is too long, and then reads the close code") {
  const net_served server{upgrading(nullptr, {})};
  const net_raw_client client{server.port};
  handshake(client);
  CHECK(client.write(client_frame(std::string(8'000'000, 'x'))));
  CHECK(client.read_until("\x03\xf1").substr(2, 2) == "\x03\xf1");
}

TEST_CASE("a client that does not read is dropped, by time or by bytes, and a silent one by time") {
  net::ws_upgrade limits;
  std::string command = "flood";
  SUBCASE("a write takes too long") {
    limits.write_timeout = 100ms;
  }
  SUBCASE("too much is queued") {
    limits.write_timeout = 60s;
    command = "burst";
  }
  SUBCASE("pings go unanswered") {
    limits.idle_timeout = 100ms;
    command = "nothing";
  }
  const auto handler = std::make_shared<echo_handler>();
  const net_served server{upgrading(handler, limits)};
  const net_raw_client client{server.port};
  handshake(client);
  client.write(client_frame(command));
  CHECK(closes_soon(*handler));
}

TEST_CASE("WebSockets beyond the limit are refused, requests go on, and a closed one frees its place") {
  net::http_server_options options;
  options.websockets_max = 1;
  const auto handler = std::make_shared<echo_handler>();
  const net_served server{upgrading(handler), options};
  {
    const net_raw_client first{server.port};
    REQUIRE(handshake(first).starts_with("HTTP/1.1 101"));
    CHECK(handshake(net_raw_client{server.port}).starts_with("HTTP/1.1 503"));
    CHECK(net::http_fetch(server.call("/")).has_value());
  }
  REQUIRE(closes_soon(*handler));
  CHECK(handshake(net_raw_client{server.port}).starts_with("HTTP/1.1 101"));
}

TEST_CASE("a server that stops drops its WebSockets") {
  auto server = std::make_unique<net_served>(upgrading(nullptr));
  const net_raw_client client{server->port};
  REQUIRE(handshake(client).starts_with("HTTP/1.1 101"));
  server.reset(); // waits until the server's loop has no work left
  CHECK(client.read_to_end().empty());
}

TEST_CASE("only a page of this very host and port is of the same origin") {
  const auto is_same = [](const std::string& origin) {
    net::http_request request;
    request.headers = {{"host", "localhost:7601"}, {"origin", origin}};
    return net::is_same_origin(request);
  };
  CHECK(net::is_same_origin({}));
  CHECK(is_same("http://localhost:7601"));
  CHECK(is_same("https://LOCALHOST:7601"));
  for (const auto* foreign : {"null", "", "http://localhost:7602", "http://localhost", "http://localhost:7601.test"})
    CHECK_MESSAGE(!is_same(foreign), foreign);
}
