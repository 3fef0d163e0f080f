#include "bench/stub_exchange.hpp"
#include "runtime/base/descriptor.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdexcept>
#include <string>
#include <sys/socket.h>
#include <thread>

using namespace cafnode::bench;

namespace {

constexpr std::chrono::microseconds thinking_time{500};
constexpr std::string_view sign_of_life = R"({"id":1,"method":"public/test"})";

/// A WebSocket client that answers each test_request after `thinking_time`. Before that it sends what `first` gives for
/// the number of the question, unless that is empty.
class scripted_client {
public:
  using script = std::function<std::string_view(int)>;

  scripted_client(std::uint16_t port, const std::string& path, script first = {}) : first_{std::move(first)} {
    const sockaddr_in exchange{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
    REQUIRE(::connect(socket_.get(), reinterpret_cast<const sockaddr*>(&exchange), sizeof exchange) == 0);
    const int on = 1;
    ::setsockopt(socket_.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    send_bytes("GET " + path + " HTTP/1.1\r\nSec-WebSocket-Key: a2V5\r\n\r\n");
    for (std::string head; !head.ends_with("\r\n\r\n");)
      head += receive(1).at(0);
    thread_ = std::jthread{[this] { serve(); }};
  }

  ~scripted_client() { ::shutdown(socket_.get(), SHUT_RDWR); }

  scripted_client(const scripted_client&) = delete;
  scripted_client& operator=(const scripted_client&) = delete;

private:
  void serve() {
    for (auto head = receive(2); !head.empty(); head = receive(2)) {
      const auto payload = receive(static_cast<std::size_t>(head[1])); // all of the stub's are below 126 bytes here
      if (head[0] == '\x89')
        send_frame('\x8a', payload);
      else if (payload.find("test_request") != std::string::npos)
        answer();
    }
  }

  void answer() {
    if (const auto frame = first_ ? first_(asked_++) : ""; !frame.empty())
      send_frame('\x81', frame);
    for (const auto end = std::chrono::steady_clock::now() + thinking_time; std::chrono::steady_clock::now() < end;)
      std::this_thread::yield();
    send_frame('\x81', sign_of_life);
  }

  [[nodiscard]] std::string receive(std::size_t size) const {
    std::string bytes(size, '\0');
    return ::recv(socket_.get(), bytes.data(), size, MSG_WAITALL) == static_cast<ssize_t>(size) ? bytes : "";
  }

  void send_frame(char kind, std::string_view payload) const {
    send_bytes(std::string{kind, static_cast<char>(0x80U | payload.size()), 0, 0, 0, 0}.append(payload));
  }

  void send_bytes(const std::string& bytes) const { ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL); }

  cafnode::base::descriptor socket_{::socket(AF_INET, SOCK_STREAM, 0)};
  script first_;
  int asked_ = 0;
  std::jthread thread_;
};

stub_exchange::samples twenty_rounds_of(const scripted_client::script& first) {
  stub_exchange exchange;
  const scripted_client ours{exchange.port(), "/probe/ours", first};
  const scripted_client instrument_reader{exchange.port(), "/probe/ours", [](int) { return sign_of_life; }};
  const scripted_client beast{exchange.port(), "/probe/beast"};
  REQUIRE(exchange.wait_for(0));
  return exchange.measure(20, 0);
}

} // namespace

SCENARIO("another request is not taken for the answer, nor a second connection for the client") {
  const auto measured = twenty_rounds_of([](int) { return R"({"id":2,"method":"public/get_instruments"})"; });
  REQUIRE(measured.ours_us.size() == 20);
  CHECK(std::ranges::min(measured.ours_us) >= thinking_time.count());
  CHECK(measured.discarded == 0);
}

SCENARIO("a public/test that was not asked for costs its round, and no later one is an answer behind") {
  const auto measured = twenty_rounds_of([](int question) { return question == 3 ? sign_of_life : ""; });
  REQUIRE(measured.ours_us.size() == 20);
  CHECK(std::ranges::min(measured.ours_us) >= thinking_time.count());
  CHECK(measured.discarded == 1);
}

SCENARIO("a client whose answers cannot be matched fails the run") {
  CHECK_THROWS_WITH_AS(twenty_rounds_of([](int) { return sign_of_life; }), doctest::Contains("not measured"),
                       std::runtime_error);
}
