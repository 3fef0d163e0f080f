// What RFC 9110 and 9112 ask of servers and clients, over real sockets.
#include "runtime/net/http_ask.hpp"
#include "runtime/net/http_interim.hpp"
#include "runtime/net/retry_after.hpp"
#include "runtime/net/tls_context.hpp"
#include "runtime/net/tls_session.hpp"
#include "tests/support/name_stub.hpp"
#include "tests/support/net_peer.hpp"
#include "tests/support/net_probe.hpp"
#include "tests/support/net_served.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <doctest/doctest.h>

#include <future>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;

namespace {

/// Answers with the path and all headers.
void mirror(const net::http_request& request, const std::shared_ptr<net::http_reply>& reply) {
  auto text = request.path;
  for (const auto& [name, value] : request.headers)
    text.append(" ").append(name).append("=").append(value);
  reply->send({200, "text/plain", text});
}

std::string answer_of_mirror(const std::string& request) {
  const net_served server{mirror};
  const net_raw_client client{server.port};
  client.write(request);
  client.half_close();
  return client.read_to_end();
}

/// "status body" or the fault, as the waiting client and the one on an I/O thread have it.
std::array<std::string, 2> as_both_clients_read(const std::string& answer) {
  const net_peer peer{[&answer](net_conn& conn) {
                        conn.read_until("\r\n\r\n");
                        conn.write(answer);
                        conn.wait_for_end();
                      },
                      nullptr, 2};
  const auto text_of = [](const auto& got) {
    return got ? std::to_string(got.value().status) + " " + got.value().body : got.fault().detail;
  };
  net::http_call call;
  call.port = peer.port();
  std::array<std::string, 2> read{text_of(net::http_fetch(call)), ""};
  boost::asio::io_context io;
  net::http_ask_options options;
  options.where = dial_local(peer.port());
  const auto held = net::ask_http(io, options, {}, [&](const net::http_outcome& got) { read[1] = text_of(got); });
  CHECK(run_until(io, [&read] { return !read[1].empty(); }));
  return read;
}

} // namespace

TEST_CASE("a client that has closed its sending side gets each answer whole") {
  const std::string request = "GET /a HTTP/1.1\r\nHost: localhost\r\n\r\n";
  for (int round = 0; round < 20; ++round) {
    const auto answers = answer_of_mirror(request + request);
    CHECK(answers.starts_with("HTTP/1.1 200 OK\r\n"));
    CHECK(answers.find("/a host=localhostHTTP/1.1 200 OK\r\n") != std::string::npos);
    CHECK(answers.ends_with("/a host=localhost"));
  }
}

TEST_CASE("a follower that has closed its sending side reads the stream to its end") {
  std::promise<std::shared_ptr<net::http_stream>> begun;
  const net_served server{
      [&begun](const auto&, const auto& reply) { begun.set_value(reply->stream(200, "text/plain")); }};
  const net_raw_client client{server.port};
  client.write("GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n");
  client.half_close();
  const auto stream = begun.get_future().get();
  CHECK(client.read_until("\r\n\r\n0").starts_with("HTTP/1.1 200 OK\r\n"));
  CHECK(stream->write("late\n"));
  stream->finish();
  CHECK(client.read_to_end() == "5\r\nlate\n\r\n0\r\n\r\n");
}

TEST_CASE("an answer has the date of now") {
  const auto answer = answer_of_mirror("GET / HTTP/1.0\r\n\r\n");
  const auto at = answer.find("\r\nDate: ");
  REQUIRE(at != std::string::npos);
  const auto ahead = net::read_retry_after(answer.substr(at + 8, 29), {}, std::chrono::system_clock::now() - 1h);
  CHECK(ahead > 59min);
  CHECK(ahead <= 60min);
}

TEST_CASE("a target in absolute form is served, and its host stands for the Host field") {
  CHECK(
      answer_of_mirror("GET HTTP://localhost:1/a HTTP/1.1\r\nHost: far.test\r\n\r\n").ends_with("/a host=localhost:1"));
  CHECK(answer_of_mirror("GET http://localhost?a HTTP/1.0\r\n\r\n").ends_with("\n/ host=localhost"));
  CHECK(answer_of_mirror("GET http://far.test/a HTTP/1.1\r\nHost: localhost\r\n\r\n").starts_with("HTTP/1.1 403"));
  CHECK(answer_of_mirror("GET http://far.test/a HTTP/1.0\r\n\r\n").starts_with("HTTP/1.1 403"));
  CHECK(answer_of_mirror("GET http://u@localhost/ HTTP/1.1\r\nHost: localhost\r\n\r\n").starts_with("HTTP/1.1 400"));
}

TEST_CASE("Expect is read in any case, and ignored in HTTP/1.0") {
  const std::string rest = "\r\nHost: localhost\r\nExpect: 100-Continue\r\nContent-Length: 1\r\n\r\nx";
  CHECK(answer_of_mirror("POST / HTTP/1.1" + rest).starts_with("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200"));
  CHECK(answer_of_mirror("POST / HTTP/1.0" + rest).starts_with("HTTP/1.1 200"));
}

TEST_CASE("a trailer is no header") {
  CHECK(answer_of_mirror("POST /a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n"
                         "1\r\nx\r\n0\r\nX-Late: 1\r\n\r\n")
            .ends_with("/a host=localhost transfer-encoding=chunked"));
}

TEST_CASE("a certificate is good for the addresses that it has") {
  const net_identity identity{"192.0.2.7"};
  const auto context = net::make_tls_server(identity.chain_file(), identity.key_file()).value();
  const net::tls_session session{*context, net::tls_role::server, -1, {}};
  CHECK(session.certifies("192.0.2.7"));
  CHECK_FALSE(session.certifies("192.0.2.8"));
}

TEST_CASE("clients pass over interim answers, up to their bound, and read a long head") {
  const auto last = "HTTP/1.1 200 OK\r\nPolicy: " + std::string(20'000, 'a') + "\r\nContent-Length: 2\r\n\r\nok";
  std::string interim;
  for (int count = 0; count < net::interim_answers_max; ++count)
    interim += "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n";
  for (const auto& read : as_both_clients_read(interim + last))
    CHECK(read == "200 ok");
  for (const auto& read : as_both_clients_read("HTTP/1.1 100 Continue\r\n\r\n" + interim + last))
    CHECK(read.ends_with("sent more than 16 interim answers"));
}

TEST_CASE("an address that does not answer keeps the waiting client from no other") {
  const net_served server{mirror};
  // A listener whose queue is full drops the first packet of each further connection.
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor full{io, boost::asio::ip::tcp::v4()};
  const boost::asio::ip::tcp::endpoint at{boost::asio::ip::make_address("127.0.0.2"), server.port};
  full.bind(at);
  full.listen(0);
  boost::asio::ip::tcp::socket queued{io};
  queued.connect(at);
  // IPv6 is tried first, and this is the same address.
  const name_stub stub{[](const std::string&, bool six) {
    return std::optional{name_reply{{six ? "::ffff:127.0.0.2" : "127.0.0.1"}, six ? 0ms : 20ms, 0}};
  }};
  auto call = server.call("/");
  call.host = "two.test";
  call.name_servers = stub.servers();
  const auto got = net::http_fetch(call);
  REQUIRE_MESSAGE(got.has_value(), got.fault().detail);
  CHECK(got.value().status == 403); // the server does not know that name, and was reached
}
