#include "bench/bare_client.hpp"

#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket.hpp>

#include <stdexcept>
#include <string_view>
#include <thread>
#include <vector>

namespace cafnode::bench {

namespace asio = boost::asio;
namespace beast = boost::beast;
using tcp = asio::ip::tcp;

namespace {

constexpr std::string_view answer = R"({"jsonrpc":"2.0","id":1,"method":"public/test","params":{}})";

// The executor by its type, as in our own link: nothing is compared through a type-erased one.
using socket = asio::basic_stream_socket<tcp, asio::io_context::executor_type>;

/// One step of a SOCKS5 handshake; the second byte of each reply says how it went.
void ask_socks_proxy(socket& proxy, const std::string& message, std::size_t reply_size, char wanted) {
  std::string reply(reply_size, '\0');
  asio::write(proxy, asio::buffer(message));
  asio::read(proxy, asio::buffer(reply));
  if (reply[1] != wanted)
    throw std::runtime_error{"the proxy has refused the bare client"};
}

struct bare_session {
  explicit bare_session(asio::io_context& io) : stream{io} {}

  void read() {
    stream.async_read(buffer, [this](beast::error_code failed, std::size_t) {
      if (failed)
        return;
      const std::string_view frame{static_cast<const char*>(buffer.data().data()), buffer.size()};
      if (frame.find("test_request") != std::string_view::npos)
        stream.write(asio::buffer(answer));
      buffer.clear();
      read();
    });
  }

  beast::websocket::stream<socket> stream;
  beast::flat_buffer buffer;
};

} // namespace

struct bare_client::machinery {
  std::uint16_t port = 0;
  asio::io_context io{1};
  std::vector<std::unique_ptr<bare_session>> sessions;
  std::thread thread;
};

bare_client::bare_client(std::uint16_t port) : machinery_{std::make_unique<machinery>()} {
  machinery_->port = port;
}

bare_client::~bare_client() {
  machinery_->io.stop();
  if (machinery_->thread.joinable())
    machinery_->thread.join();
}

void bare_client::connect(const std::string& path, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) {
    auto made = std::make_unique<bare_session>(machinery_->io);
    made->stream.next_layer().connect({asio::ip::address_v4::loopback(), machinery_->port});
    made->stream.next_layer().set_option(tcp::no_delay{true});
    made->stream.handshake("localhost", path);
    made->read();
    machinery_->sessions.push_back(std::move(made));
  }
}

void bare_client::connect(const std::string& path, const socks_login& proxy) {
  using namespace std::string_literals;
  const auto with_size = [](const std::string& text) { return static_cast<char>(text.size()) + text; };
  const std::string port{static_cast<char>(machinery_->port / 256), static_cast<char>(machinery_->port % 256)};
  auto& made = *machinery_->sessions.emplace_back(std::make_unique<bare_session>(machinery_->io));
  auto& wire = made.stream.next_layer();
  wire.connect({asio::ip::make_address(proxy.address), proxy.port});
  wire.set_option(tcp::no_delay{true});
  ask_socks_proxy(wire, "\5\1\2", 2, 2);
  ask_socks_proxy(wire, "\1" + with_size(proxy.username) + with_size(proxy.password), 2, 0);
  ask_socks_proxy(wire, "\5\1\0\3"s + with_size("localhost") + port, 10, 0);
  made.stream.handshake("localhost", path);
  made.read();
}

void bare_client::run(std::chrono::microseconds spin_for) {
  machinery_->thread = std::thread{[&io = machinery_->io, spin_for] {
    if (spin_for.count() == 0)
      io.run();
    while (io.run_one() > 0)
      for (auto event = std::chrono::steady_clock::now(); std::chrono::steady_clock::now() < event + spin_for;)
        if (io.poll_one() > 0)
          event = std::chrono::steady_clock::now();
  }};
}

} // namespace cafnode::bench
