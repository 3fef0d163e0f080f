// Dials through a proxy, over real sockets. One peer plays the proxy and, behind its tunnel, the exchange.
#include "runtime/net/dial_service.hpp"
#include "runtime/net/http_ask.hpp"
#include "runtime/net/proxy_options.hpp"
#include "runtime/net/tls_source.hpp"
#include "tests/support/name_stub.hpp"
#include "tests/support/net_peer.hpp"
#include "tests/support/net_probe.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <future>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;
using namespace std::string_literals;
using net::proxy_kind;

namespace {

constexpr proxy_kind tunnel_kinds[] = {proxy_kind::socks5, proxy_kind::http, proxy_kind::https};
const std::string proxy_password = "s3@:%40cret";
const std::string proxy_token = "dXNlcjpzM0A6JTQwY3JldA==";

/// The options of a dial to ex.test, which no name server knows, through proxy p1 on this machine.
struct proxied {
  explicit proxied(proxy_kind kind) {
    *proxy = {"p1", kind, "localhost", 0, "", "user", base::secret{proxy_password}, trust_in(proxy_identity)};
    options.host = "ex.test";
    options.name_servers = names.servers();
    options.proxy = proxy;
  }

  static std::shared_ptr<net::tls_source> trust_in(const net_identity& identity) {
    return std::make_shared<net::tls_source>(net::tls_client_options{identity.chain_file(), true});
  }

  void listen(net_peer::script play) {
    peer.emplace(std::move(play), proxy->kind == proxy_kind::https ? &proxy_identity : nullptr);
    proxy->port = peer->port();
  }

  /// All that a proxy says until its tunnel is open.
  [[nodiscard]] std::string consent() const {
    return proxy->kind == proxy_kind::socks5 ? "\5\2\1\0\5\0\0\1\0\0\0\0\0\0"s : "HTTP/1.1 200 OK\r\n\r\n";
  }

  /// Opens the tunnel, and plays the exchange behind it.
  void serve(net_peer::script exchange) {
    listen([this, exchange = std::move(exchange)](net_conn& conn) {
      conn.write(consent());
      asked = conn.read_until(proxy->kind == proxy_kind::socks5 ? "\1\xbb" : "\r\n\r\n");
      if (options.tls_from)
        exchange_name = conn.start_tls(exchange_identity);
      exchange(conn);
      conn.wait_for_end();
    });
  }

  void answer(const std::string& bytes) {
    listen([bytes](net_conn& conn) {
      conn.write(bytes);
      conn.wait_for_end();
    });
  }

  void check_failure(net::close_cause cause, std::string_view words) const {
    link_probe probe{options};
    probe.link->open();
    REQUIRE(probe.run_until_closed());
    const auto& info = *probe.closed;
    CAPTURE(info.detail);
    CHECK(info.cause == cause);
    CHECK(info.detail.find("proxy p1") != std::string::npos);
    CHECK(info.detail.find(words) != std::string::npos);
    CHECK(info.detail.find(proxy_password) == std::string::npos);
    CHECK((info.code == 0 && info.http_status == 0 && info.retry_after == 0ms && !info.at_home));
  }

  [[nodiscard]] net::http_outcome ask() const {
    boost::asio::io_context io;
    net::http_ask_options how;
    how.where = options;
    std::optional<net::http_outcome> outcome;
    const auto held = net::ask_http(io, how, {}, [&](net::http_outcome made) { outcome.emplace(std::move(made)); });
    REQUIRE(run_until(io, [&] { return outcome.has_value(); }));
    return *outcome;
  }

  net_identity proxy_identity{"localhost"};
  net_identity exchange_identity{"ex.test"};
  name_stub names{four_only({})};
  std::shared_ptr<net::proxy_options> proxy = std::make_shared<net::proxy_options>();
  net::dial_options options;
  std::string asked;         // of the proxy; read it once the peer has gone
  std::string exchange_name; // by SNI; likewise
  std::optional<net_peer> peer;
};

} // namespace

TEST_CASE("a link goes through each kind of proxy, which alone sees the login and resolves the name") {
  for (const auto kind : tunnel_kinds) {
    for (const bool encrypted : {false, true}) {
      std::string upgrade;
      proxied way{kind};
      way.options.tls_from = encrypted ? proxied::trust_in(way.exchange_identity) : nullptr;
      way.serve([&](net_conn& conn) {
        upgrade = conn.accept_upgrade({}, server_frame("first"));
        conn.write(server_frame(conn.read_frame()));
      });
      link_probe probe{way.options};
      probe.at_open = [&] { probe.link->send("echo"); };
      CHECK(probe.link->upgrade_time() == 0us);
      probe.link->open();
      REQUIRE(probe.run_until_frames(2));
      CHECK(probe.frames == std::vector<std::string>{"first", "echo"});
      CHECK(probe.link->peer() == "ex.test:443 through proxy p1");
      CHECK(probe.link->upgrade_time() > 0us);
      CHECK(way.peer->server_name() == (kind == proxy_kind::https ? "localhost" : ""));
      probe.link = nullptr;
      way.peer.reset();
      CHECK(way.names.questions() == 0);
      CHECK(way.exchange_name == (encrypted ? "ex.test" : ""));
      CHECK(way.asked.find("ex.test") != std::string::npos);
      CHECK(way.asked.find(kind == proxy_kind::socks5 ? proxy_password : proxy_token) != std::string::npos);
      CHECK(upgrade.starts_with("GET / HTTP/1.1\r\nHost: ex.test"));
      CHECK((upgrade.find(proxy_password) == std::string::npos && upgrade.find(proxy_token) == std::string::npos));
    }
  }
}

TEST_CASE("an HTTP request takes the proxy as a link does") {
  for (const auto kind : tunnel_kinds) {
    proxied way{kind};
    way.options.tls_from = proxied::trust_in(way.exchange_identity);
    way.serve([](net_conn& conn) {
      conn.read_until("\r\n\r\n");
      conn.write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok");
    });
    const auto outcome = way.ask();
    REQUIRE(outcome.has_value());
    CHECK(outcome.value().body == "ok");
    CHECK(way.names.questions() == 0);
  }
}

TEST_CASE("an HTTP request names a proxy that is silent, and was not sent") {
  proxied way{proxy_kind::http};
  way.options.deadline = 50ms;
  way.answer("");
  const auto outcome = way.ask();
  REQUIRE(!outcome.has_value());
  CHECK(outcome.fault().detail.starts_with("proxy p1 "));
  CHECK(!outcome.fault().sent);
}

TEST_CASE("a proxy that falls silent or leaves at any byte has failed") {
  for (const auto kind : tunnel_kinds) {
    proxied way{kind};
    for (std::size_t size = 0; size < way.consent().size(); ++size) {
      way.options.deadline = 15ms;
      way.answer(way.consent().substr(0, size));
      way.check_failure(net::close_cause::proxy_failed, "no tunnel within 15 ms");
      way.options.deadline = 10s;
      way.listen([bytes = way.consent().substr(0, size)](net_conn& conn) { conn.write(bytes); });
      way.check_failure(net::close_cause::proxy_failed, " handshake");
    }
  }
}

TEST_CASE("a silent exchange behind an open tunnel is not the proxy's failure") {
  proxied way{proxy_kind::socks5};
  way.options.deadline = 500ms;
  way.serve([](net_conn&) {});
  way.check_failure(net::close_cause::timed_out, "500 ms; it ended in the WebSocket upgrade");
}

TEST_CASE("a proxy's answer is never taken for the exchange's") {
  proxied way{proxy_kind::http};
  way.answer("HTTP/1.1 407 Login\r\nContent-Length: 99999\r\n\r\n<html>" + proxy_password);
  way.check_failure(net::close_cause::proxy_failed, "refused the login (HTTP 407 Login)");
  way.answer("HTTP/1.1 429 Slow\r\nRetry-After: 60\r\n\r\n");
  way.check_failure(net::close_cause::proxy_refused, "cannot or may not reach ex.test:443: HTTP 429 Slow");
  way.answer("SSH-2.0-OpenSSH_9.2\r\n");
  way.check_failure(net::close_cause::proxy_failed, "not HTTP");
  way.listen([](net_conn& conn) {
    for (conn.write("HTTP/1.1 200 OK\r\n"); conn.write("Via: more\r\n");) {
    }
  });
  way.check_failure(net::close_cause::proxy_failed, "longer than");
}

TEST_CASE("a proxy that cannot be reached fails the dial: the target is not dialed in its place") {
  std::atomic<int> dials{0};
  {
    const net_peer target{[&](net_conn&) { ++dials; }};
    proxied way{proxy_kind::socks5};
    way.options.host = "127.0.0.1";
    way.options.port = target.port();
    way.proxy->port = closed_port();
    way.check_failure(net::close_cause::proxy_failed, "Connection refused");
    CHECK(!way.ask().has_value());
    way.proxy->host = "proxy.test";
    way.check_failure(net::close_cause::proxy_failed, "proxy.test");
  }
  CHECK(dials == 0);
}

TEST_CASE("each layer of TLS has its own name and its own trust") {
  proxied way{proxy_kind::https};
  way.options.tls_from = proxied::trust_in(way.exchange_identity);
  auto cause = net::close_cause::proxy_failed;
  std::string words = "self-signed";
  SUBCASE("the proxy is not trusted") {
    way.proxy->trust = way.options.tls_from;
  }
  SUBCASE("the proxy has another name") {
    way.proxy->host = "127.0.0.1";
    words = "mismatch";
  }
  SUBCASE("the proxy's CA file is missing") {
    way.proxy->trust = std::make_shared<net::tls_source>(net::tls_client_options{"/no/such.pem", true});
    words = "/no/such.pem";
  }
  SUBCASE("the exchange is not trusted") {
    way.options.tls_from = way.proxy->trust;
    cause = net::close_cause::tls_failed;
  }
  SUBCASE("the exchange has another name") {
    way.options.host = "localhost"; // the proxy's
    cause = net::close_cause::tls_failed;
    words = "mismatch";
  }
  way.serve([](net_conn&) {});
  way.check_failure(cause, words);
}

TEST_CASE("large and small frames pass both ways through TLS in TLS, also when the socket is full") {
  std::vector<std::string> frames;
  for (std::size_t size = 1; size < 4'000'000; size += size / 2 + 1)
    frames.emplace_back(size, static_cast<char>('a' + frames.size() % 26));
  std::promise<void> socket_full;
  proxied way{proxy_kind::https};
  way.options.tls_from = proxied::trust_in(way.exchange_identity);
  way.serve([&](net_conn& conn) {
    conn.accept_upgrade();
    socket_full.get_future().wait_for(10s);
    std::string echo;
    for (std::size_t count = 0; count < frames.size(); ++count)
      echo += server_frame(conn.read_frame());
    conn.write(echo);
  });
  link_probe probe{way.options, {std::size_t{4} << 20U, std::size_t{32} << 20U}};
  probe.link->open();
  REQUIRE(probe.run_until_open());
  for (const auto& frame : frames)
    REQUIRE(probe.link->send(frame));
  probe.io.poll();
  CHECK(probe.link->queued_bytes() > 0);
  socket_full.set_value();
  REQUIRE(probe.run_until_frames(frames.size()));
  CHECK((probe.frames == frames));
}

TEST_CASE("a frame that waits in the proxy's TLS is delivered though the socket is empty") {
  std::promise<void> written;
  proxied way{proxy_kind::https};
  way.options.tls_from = proxied::trust_in(way.exchange_identity);
  way.serve([&](net_conn& conn) {
    conn.accept_upgrade();
    for (int count = 0; count < 50; ++count)
      conn.write(server_frame("a record each"));
    written.set_value();
  });
  link_probe probe{way.options};
  probe.at_open = [&] { written.get_future().wait_for(10s); };
  probe.link->open();
  CHECK(probe.run_until_frames(50));
  CHECK(!probe.closed);
}

TEST_CASE("a broken record of the proxy's TLS ends the link, and is named as the proxy's") {
  proxied way{proxy_kind::https};
  way.options.tls_from = proxied::trust_in(way.exchange_identity);
  way.serve([](net_conn& conn) {
    conn.accept_upgrade();
    conn.write_raw("no record of TLS");
  });
  way.check_failure(net::close_cause::tls_failed, "in the proxy's TLS");
}

TEST_CASE("an exchange's Retry-After is reported in full, and does not count against the proxy's address") {
  proxied way{proxy_kind::http};
  way.serve([](net_conn& conn) {
    conn.read_until("\r\n\r\n");
    conn.write("HTTP/1.1 429 Too Many Requests\r\nRetry-After: 3600\r\n\r\n");
  });
  link_probe probe{way.options};
  probe.link->open();
  REQUIRE(probe.run_until_closed());
  CHECK(probe.closed->cause == net::close_cause::upgrade_refused);
  CHECK(probe.closed->http_status == 429);
  CHECK(probe.closed->retry_after == 1h);
  const boost::asio::ip::tcp::endpoint at{boost::asio::ip::address_v4::loopback(), way.proxy->port};
  CHECK(!net::dial_service::of(probe.io).memory->has_failed(at));
}

TEST_CASE("the socket is bound to the source address, towards a proxy or directly") {
  for (const auto kind : {proxy_kind::direct, proxy_kind::socks5}) {
    std::string from;
    proxied way{kind};
    way.proxy->source_address = "127.0.0.12";
    way.listen([&](net_conn& conn) { from = conn.client_address(); });
    way.options.host = "localhost";
    way.options.port = way.proxy->port;
    CHECK(!way.ask().has_value());
    way.peer.reset();
    CHECK(from == "127.0.0.12");
  }
}

TEST_CASE("a source address that cannot be used fails the proxy") {
  proxied way{proxy_kind::direct};
  way.options.host = "127.0.0.1";
  way.options.port = closed_port();
  way.proxy->source_address = "192.0.2.1";
  way.check_failure(net::close_cause::proxy_failed, "cannot bind the source address 192.0.2.1");
  way.proxy->source_address = "::1";
  way.check_failure(net::close_cause::proxy_failed, "IP version");
  way.proxy->source_address = "eth0";
  way.check_failure(net::close_cause::proxy_failed, "no IP address");
}
