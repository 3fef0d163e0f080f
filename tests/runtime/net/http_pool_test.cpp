// HTTP requests over kept connections, on real sockets.
#include "runtime/net/http_pool.hpp"
#include "runtime/net/proxy_options.hpp"
#include "runtime/net/tls_source.hpp"
#include "tests/support/net_peer.hpp"
#include "tests/support/net_probe.hpp"

#include <doctest/doctest.h>

#include <atomic>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;
using namespace std::string_literals;

namespace {

std::string kept_reply(const std::string& body, const std::string& fields = "") {
  return "HTTP/1.1 200 OK\r\n" + fields + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

/// False: the client has gone.
bool hears_request(net_conn& conn) {
  return conn.read_until("\r\n\r\n").ends_with("\r\n\r\n");
}

void answer_each(net_conn& conn, const std::string& bytes) {
  while (hears_request(conn))
    conn.write(bytes);
}

std::shared_ptr<net::tls_source> trusting(const net_identity& identity) {
  return std::make_shared<net::tls_source>(net::tls_client_options{identity.chain_file(), true});
}

/// Asks through a pool, and counts its sockets.
struct pool_user {
  explicit pool_user(std::uint16_t port, net::http_pool_limits limits = {}) : pool{io, limits} {
    options.where = dial_local(port);
    options.answer_bytes_max = 1000;
    options.reserve_socket = [this] {
      ++dials;
      return std::shared_ptr<void>{reservation};
    };
  }

  net::http_outcome ask(const std::string& method = "GET") {
    std::optional<net::http_outcome> outcome;
    const auto held =
        pool.ask(options, {method, "/"}, [&](net::http_outcome made) { outcome.emplace(std::move(made)); });
    CHECK_FALSE(outcome.has_value());
    REQUIRE(run_until(io, [&] { return outcome.has_value(); }));
    return *outcome;
  }

  std::string body(const std::string& method = "GET") {
    const auto outcome = ask(method);
    return outcome ? outcome.value().body : "failed: " + outcome.fault().detail;
  }

  [[nodiscard]] long open_sockets() const { return reservation.use_count() - 1; }

  bool run_until_all_closed() {
    return run_until(io, [this] { return open_sockets() == 0; });
  }

  std::shared_ptr<int> reservation = std::make_shared<int>();
  boost::asio::io_context io;
  net::http_pool pool;
  net::http_ask_options options;
  int dials = 0;
};

/// Answers once; at the next request on that connection it says `last_words` and closes. Then it is a good server.
struct closing_server {
  explicit closing_server(const std::string& last_words = "", const net_identity* tls = nullptr)
      : peer{[this, last_words](net_conn& conn) {
               const bool is_first = requests == 0;
               while (hears_request(conn)) {
                 if (++requests == 2 && is_first) {
                   conn.write(last_words);
                   return;
                 }
                 conn.write(kept_reply("ok"));
               }
             },
             tls, 2} {}

  std::atomic<int> requests = 0;
  net_peer peer;
};

} // namespace

TEST_CASE("many requests take one connection, plain and over TLS, with lengths, chunks and no body") {
  const net_identity identity{"127.0.0.1"};
  for (const auto* tls : {static_cast<const net_identity*>(nullptr), &identity}) {
    net_peer peer{[](net_conn& conn) {
                    for (int round = 0; round < 20 && hears_request(conn); ++round) {
                      conn.write(kept_reply(std::to_string(round)));
                      hears_request(conn);
                      conn.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n");
                      conn.write("2\r\nbc\r\n0\r\n\r\n");
                      hears_request(conn);
                      conn.write("HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n");
                    }
                  },
                  tls};
    pool_user user{peer.port()};
    user.options.where.tls_from = tls != nullptr ? trusting(identity) : nullptr;
    for (int round = 0; round < 20; ++round) {
      REQUIRE(user.body() == std::to_string(round));
      REQUIRE(user.body("POST") == "abc");
      REQUIRE(user.body("HEAD").empty());
    }
    CHECK(user.dials == 1);
  }
}

TEST_CASE("a tunnel is kept through each kind of proxy") {
  const net_identity proxy_identity{"127.0.0.1"};
  const net_identity exchange_identity{"ex.test"};
  for (const auto kind : {net::proxy_kind::socks5, net::proxy_kind::http, net::proxy_kind::https}) {
    const bool is_socks = kind == net::proxy_kind::socks5;
    net_peer peer{[&](net_conn& conn) {
                    conn.write(is_socks ? "\5\0\5\0\0\1\0\0\0\0\0\0"s : "HTTP/1.1 200 OK\r\n\r\n");
                    conn.read_until(is_socks ? "\1\xbb" : "\r\n\r\n");
                    conn.start_tls(exchange_identity);
                    answer_each(conn, kept_reply("ok"));
                  },
                  kind == net::proxy_kind::https ? &proxy_identity : nullptr};
    pool_user user{443};
    user.options.where.host = "ex.test";
    user.options.where.tls_from = trusting(exchange_identity);
    user.options.where.proxy = std::make_shared<net::proxy_options>(
        net::proxy_options{"p1", kind, "127.0.0.1", peer.port(), "", "", {}, trusting(proxy_identity)});
    for (int round = 0; round < 5; ++round)
      REQUIRE(user.body() == "ok");
    CHECK(user.dials == 1);
  }
}

TEST_CASE("a request with a proxy never takes a direct connection that was kept") {
  closing_server server;
  pool_user user{server.peer.port()};
  REQUIRE(user.body() == "ok");
  user.options.where.proxy = std::make_shared<net::proxy_options>(
      net::proxy_options{"p1", net::proxy_kind::http, "127.0.0.1", closed_port(), "", "", {}, nullptr});
  const auto outcome = user.ask();
  REQUIRE_FALSE(outcome);
  CHECK_FALSE(outcome.fault().sent);
  CHECK(server.requests == 1);
}

TEST_CASE("the headers of an answer come in lower case, and no more than the limit") {
  std::string fields = "X-Bapi-Limit-Status: 9A\r\n";
  for (int extra = 0; extra < 200; ++extra)
    fields += "a: b\r\n";
  net_peer peer{[&](net_conn& conn) { answer_each(conn, kept_reply("", fields)); }};
  pool_user user{peer.port()};
  const auto outcome = user.ask();
  REQUIRE(outcome);
  REQUIRE(outcome.value().headers.size() == net::reply_headers_max);
  CHECK(outcome.value().headers[0].first == "x-bapi-limit-status");
  CHECK(outcome.value().headers[0].second == "9A");
}

TEST_CASE("a GET is repeated when its kept connection ends without a byte") {
  const net_identity identity{"127.0.0.1"};
  for (const auto* tls : {static_cast<const net_identity*>(nullptr), &identity}) {
    closing_server server{"", tls};
    pool_user user{server.peer.port()};
    user.options.where.tls_from = tls != nullptr ? trusting(identity) : nullptr;
    REQUIRE(user.body() == "ok");
    CHECK(user.body() == "ok");
    CHECK(server.requests == 3);
    CHECK(user.open_sockets() == 1);
  }
}

TEST_CASE("nothing else is repeated, and it counts as sent") {
  std::string method = "GET";
  std::string last_words;
  int writes_left = 9;
  SUBCASE("a POST") {
    method = "POST";
  }
  SUBCASE("a GET whose answer had begun") {
    last_words = "H";
  }
  SUBCASE("a GET that may not be written any more") {
    writes_left = 2;
  }
  closing_server server{last_words};
  pool_user user{server.peer.port()};
  user.options.may_write = [&] { return writes_left-- > 0; };
  REQUIRE(user.body() == "ok");
  const auto outcome = user.ask(method);
  REQUIRE_FALSE(outcome);
  CHECK(outcome.fault().sent);
  CHECK(server.requests == 2);
}

TEST_CASE("a GET is repeated once only") {
  std::atomic<int> requests = 0;
  net_peer peer{[&](net_conn& conn) {
                  while (hears_request(conn) && ++requests == 1)
                    conn.write(kept_reply("ok"));
                },
                nullptr, 3};
  pool_user user{peer.port()};
  REQUIRE(user.body() == "ok");
  CHECK_FALSE(user.ask());
  CHECK(requests == 3);
}

TEST_CASE("a request that may not be written, or has no room for a socket, is not sent") {
  closing_server server;
  pool_user user{server.peer.port()};
  REQUIRE(user.body() == "ok");
  SUBCASE("may not be written") {
    user.options.may_write = [] { return false; };
  }
  SUBCASE("no room") {
    user.pool.close_idle();
    user.reservation = nullptr;
  }
  const auto outcome = user.ask("POST");
  REQUIRE_FALSE(outcome);
  CHECK_FALSE(outcome.fault().sent);
  CHECK(server.requests == 1);
}

TEST_CASE("a connection is given up after an answer that ends it or has more behind it, and when it has idled") {
  std::string reply = kept_reply("ok");
  net::http_pool_limits limits;
  bool leaves = false;
  SUBCASE("the server says so") {
    reply = kept_reply("ok", "Connection: close\r\n");
  }
  SUBCASE("the server just closes") {
    leaves = true;
  }
  SUBCASE("an answer that nobody asked for") {
    reply += kept_reply("stale");
  }
  SUBCASE("the server's time is nearly up") {
    reply = kept_reply("ok", "Keep-Alive: timeout=1, max=9\r\n");
  }
  SUBCASE("our time is up") {
    limits.idle_max = 20ms;
  }
  SUBCASE("too many idle") {
    limits.idle_connections_max = 0;
  }
  net_peer peer{[&](net_conn& conn) {
                  while (hears_request(conn) && conn.write(reply) && !leaves) {
                  }
                },
                nullptr, 2};
  pool_user user{peer.port(), limits};
  const auto began = std::chrono::steady_clock::now();
  REQUIRE(user.body() == "ok");
  REQUIRE(user.run_until_all_closed());
  CHECK(std::chrono::steady_clock::now() - began < 8s); // the peer leaves after ten
  CHECK(user.body("POST") == "ok");
  CHECK(user.dials == 2);
}

TEST_CASE("a bad answer on a kept connection fails its request and costs that connection only") {
  std::string bad;
  std::string_view cause = "reading the answer";
  SUBCASE("garbage") {
    bad = "\x01\x02 no HTTP\r\n\r\n";
  }
  SUBCASE("a huge head") {
    bad = kept_reply("", "X: " + std::string(200'000, 'x') + "\r\n"), cause = "the answer of";
  }
  SUBCASE("a huge body") {
    bad = kept_reply(std::string(1001, 'x')), cause = "longer than 1000 bytes";
  }
  SUBCASE("huge chunks") {
    bad = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3e9\r\n" + std::string(1001, 'x') + "\r\n0\r\n\r\n";
    cause = "longer than 1000 bytes";
  }
  SUBCASE("half an answer, then silence") {
    bad = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nabc", cause = "did not answer within";
  }
  std::atomic<int> requests = 0;
  net_peer peer{[&](net_conn& conn) {
                  while (hears_request(conn))
                    conn.write(++requests == 2 ? bad : kept_reply("ok"));
                },
                nullptr, 2};
  pool_user user{peer.port()};
  user.options.where.deadline = 1s;
  REQUIRE(user.body() == "ok");
  const auto outcome = user.ask();
  REQUIRE_FALSE(outcome);
  CAPTURE(outcome.fault().detail);
  CHECK(outcome.fault().detail.find(cause) != std::string::npos);
  CHECK(outcome.fault().sent);
  CHECK(user.open_sockets() == 0);
  CHECK(user.body() == "ok");
  CHECK(requests == 3);
}

TEST_CASE("requests at once take a connection each, and a dropped one leaves its answer to nobody") {
  net_peer peer{[](net_conn& conn) { answer_each(conn, kept_reply("ok")); }, nullptr, 2};
  pool_user user{peer.port()};
  REQUIRE(user.body() == "ok");
  int answers = 0;
  auto first = user.pool.ask(user.options, {}, [](const net::http_outcome&) { FAIL("it was dropped"); });
  const auto second = user.pool.ask(user.options, {}, [&](const net::http_outcome& made) { answers += made ? 1 : 0; });
  CHECK(user.open_sockets() == 2);
  first = nullptr;
  CHECK(user.open_sockets() == 1);
  CHECK(run_until(user.io, [&] { return answers == 1; }));
}
