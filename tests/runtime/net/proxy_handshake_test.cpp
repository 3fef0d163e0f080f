// The handshakes of SOCKS5 and CONNECT, without a socket.
#include "runtime/net/proxy_handshake.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace std::string_literals;

namespace {

using handshake_state = net::proxy_handshake::state;

struct handshake_run {
  handshake_state status;
  std::string reason;
  std::string sent;
  std::string unread;
};

net::proxy_options proxy_with(net::proxy_kind kind, std::string username = {}, std::string password = {}) {
  net::proxy_options proxy;
  proxy.kind = kind;
  proxy.username = std::move(username);
  proxy.password = base::secret{std::move(password)};
  return proxy;
}

const auto open_socks = proxy_with(net::proxy_kind::socks5);
const auto open_http = proxy_with(net::proxy_kind::http);
const auto socks_with_login = proxy_with(net::proxy_kind::socks5, "u@1", "p@:%40");
const auto http_with_login = proxy_with(net::proxy_kind::http, "u@1", "p@:%40");

/// Plays `answer` in pieces of at most `piece` bytes.
handshake_run run_handshake(const net::proxy_options& proxy, std::string_view answer, std::size_t piece = 1000,
                            const std::string& host = "ex.test") {
  const auto handshake = proxy.kind == net::proxy_kind::socks5 ? net::make_socks5_handshake(proxy, host, 443)
                                                               : net::make_connect_handshake(proxy, host, 443);
  std::string sent;
  while (handshake->status() == handshake_state::running && !(handshake->output().empty() && answer.empty())) {
    if (const auto bytes = handshake->output().substr(0, piece); !bytes.empty()) {
      sent += bytes;
      handshake->sent(bytes.size());
      continue;
    }
    const auto bytes = answer.substr(0, std::min(piece, handshake->wanted()));
    REQUIRE(!bytes.empty());
    handshake->take(bytes);
    answer.remove_prefix(bytes.size());
  }
  return {handshake->status(), handshake->reason(), sent, std::string{answer}};
}

void check_outcome(const handshake_run& run, handshake_state status, std::string_view words) {
  CAPTURE(run.reason);
  CHECK(run.status == status);
  CHECK(run.reason.find(words) != std::string::npos);
}

} // namespace

TEST_CASE("SOCKS5 names the target to the proxy, and sends the login as it is") {
  const auto run = run_handshake(socks_with_login, "\5\2\1\0\5\0\0\1\0\0\0\0\0\0"s);
  CHECK(run.status == handshake_state::open);
  CHECK(run.sent == "\5\2\0\2"s + "\1\3u@1\6p@:%40" + "\5\1\0\3\7ex.test\1\xbb"s);
  CHECK(run_handshake(socks_with_login, "\5\0"s).sent.find("p@") == std::string::npos);
}

TEST_CASE("an address literal goes to the proxy as an address") {
  CHECK(run_handshake(open_socks, "\5\0"s, 9, "192.0.2.1").sent == "\5\1\0\5\1\0\1\xc0\0\2\1\1\xbb"s);
  CHECK(run_handshake(open_socks, "\5\0"s, 9, "::1").sent == "\5\1\0\5\1\0\4"s + std::string(15, '\0') + "\1\1\xbb");
  CHECK(run_handshake(open_http, "", 9, "::1").sent.starts_with("CONNECT [::1]:443 HTTP/1.1\r\nHost: [::1]:443\r\n"));
}

TEST_CASE("CONNECT sends the login as it is, in base64, and none where there is none") {
  const auto head = "CONNECT ex.test:443 HTTP/1.1\r\nHost: ex.test:443\r\nUser-Agent: caf-node\r\n"s;
  CHECK(run_handshake(http_with_login, "").sent == head + "Proxy-Authorization: Basic dUAxOnBAOiU0MA==\r\n\r\n");
  CHECK(run_handshake(open_http, "").sent == head + "\r\n");
}

TEST_CASE("a proxy's answer is read exactly to its end, in any pieces") {
  const std::pair<const net::proxy_options*, std::string> answers[] = {
      {&open_socks, "\5\0\5\0\0\1\1\2\3\4\0\1"s},
      {&open_socks, "\5\0\5\0\0\4"s + std::string(18, '\5')},
      {&open_socks, "\5\0\5\0\0\3\0\0\1"s},
      {&open_socks, "\5\0\5\0\0\3\xff"s + std::string(257, 'x')},
      {&socks_with_login, "\5\2\5\0\5\0\0\1\1\2\3\4\0\1"s},
      {&open_http, "HTTP/1.1 200 OK\r\n\r\n"},
      {&open_http, "HTTP/1.0 200\n\n"},
      {&open_http, "HTTP/1.0 204 Connection established\nVia: x\r\n\n"},
      {&open_http, "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n"},
      {&open_http, "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n\r\n"}};
  for (const auto& each : answers) {
    for (const std::size_t piece : {1U, 2U, 3U, 1000U}) {
      const auto run = run_handshake(*each.first, each.second + "\r\n\x16tunnel", piece);
      CHECK(run.status == handshake_state::open);
      CHECK(run.unread == "\r\n\x16tunnel");
    }
    for (std::size_t size = 0; size < each.second.size(); ++size)
      CHECK(run_handshake(*each.first, each.second.substr(0, size)).status == handshake_state::running);
  }
}

TEST_CASE("a refused login fails the proxy, and says what to do") {
  check_outcome(run_handshake(open_socks, "\5\xff"), handshake_state::failed, "wants a login");
  check_outcome(run_handshake(socks_with_login, "\5\xff"), handshake_state::failed, "takes no login");
  check_outcome(run_handshake(socks_with_login, "\5\2\1\1"), handshake_state::failed, "refused the login");
  check_outcome(run_handshake(open_http, "HTTP/1.1 407 Who\r\n"), handshake_state::failed, "wants a login (HTTP 407");
  for (const auto* line : {"HTTP/1.1 407 No\r\n", "HTTP/1.0 401 Unauthorized\r\n"})
    check_outcome(run_handshake(http_with_login, line), handshake_state::failed, "refused the login");
}

TEST_CASE("a proxy that cannot or may not reach the target has refused, not failed") {
  for (const char code : "\1\2\3\4\5\6\10"s)
    check_outcome(run_handshake(open_socks, "\5\0\5"s + code), handshake_state::refused, "SOCKS5 reply");
  for (const std::string code : {"403", "404", "429", "500", "502", "503", "504"})
    check_outcome(run_handshake(open_http, "HTTP/1.1 " + code + " No\r\n"), handshake_state::refused, code + " No");
}

TEST_CASE("garbage fails the proxy as soon as it shows") {
  check_outcome(run_handshake(open_socks, "H"), handshake_state::failed, "not SOCKS5");
  check_outcome(run_handshake(open_socks, "\5\0\5\0\0\2"s), handshake_state::failed, "address type 2");
  check_outcome(run_handshake(open_socks, "\5\0\5\7"s), handshake_state::failed, "command not supported");
  check_outcome(run_handshake(open_socks, "\5\0\5\x63"s), handshake_state::failed, "reply 99");
  for (const auto* answer : {"\5", "\n", "SSH", "HTTP/1.1\n", "HTTP/1.1 20x\n", "HTTP/1.1 2000\n", "HTTP/1.1 999 \n"})
    check_outcome(run_handshake(open_http, answer), handshake_state::failed, "not HTTP");
  for (const std::string code : {"101", "301", "400", "405", "501"})
    check_outcome(run_handshake(open_http, "HTTP/1.1 " + code + "\n"), handshake_state::failed, "not take CONNECT");
}

TEST_CASE("an answer to CONNECT without end is read up to its bound") {
  for (const std::string more : {"x", "\r\nVia: x", "\r\n\r\nHTTP/1.1 100 Continue"}) {
    std::string answer = "HTTP/1.1 100 Continue";
    while (answer.size() < 2 * net::proxy_handshake::answer_bytes_max)
      answer += more;
    const auto run = run_handshake(open_http, answer, 1);
    check_outcome(run, handshake_state::failed, "longer than 8192 bytes");
    CHECK(answer.size() - run.unread.size() == net::proxy_handshake::answer_bytes_max + 1);
  }
}

TEST_CASE("a proxy's words are cut, made printable, and left out where they repeat the login") {
  const auto reason = [](const std::string& phrase) {
    return run_handshake(http_with_login, "HTTP/1.1 403 " + phrase + "\r\n").reason;
  };
  CHECK(reason("a\x1b[2J\xff\rb") == "HTTP 403 a?[2J??b");
  CHECK(reason(std::string(5000, 'x')).size() < 100);
  CHECK(reason(std::string(75, 'x') + "p@:%40") == "HTTP 403");
  CHECK(reason("Basic dUAxOnBAOiU0MA==") == "HTTP 403");
}

TEST_CASE("what a handshake cannot carry is not sent") {
  const handshake_run runs[] = {run_handshake(open_socks, "", 9, std::string(256, 'x')),
                                run_handshake(proxy_with(net::proxy_kind::socks5, "u", std::string(256, 'p')), ""),
                                run_handshake(open_http, "", 9, "ex.test\r\nVia: x"),
                                run_handshake(proxy_with(net::proxy_kind::http, "a:b", "p"), "")};
  for (const auto& run : runs) {
    CHECK(run.sent.empty());
    CHECK(!run.reason.empty());
  }
}
