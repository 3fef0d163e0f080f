#include "bench/stream_viewers.hpp"

#include "bench/contest.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/bind_handler.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <limits>
#include <thread>
#include <utility>

namespace cafnode::bench {

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;

/// On Beast itself, since the node's own link cannot send a token.
class stream_viewer {
public:
  stream_viewer(asio::io_context& io, const stream_viewers::plan& wanted, bool reads)
      : is_reading{reads}, wanted_{wanted}, socket_{io} {
    socket_.next_layer().connect({asio::ip::address_v4::loopback(), wanted.at.port});
    socket_.set_option(beast::websocket::stream_base::decorator([&wanted](beast::websocket::request_type& request) {
      request.set(beast::http::field::authorization, "Bearer " + wanted.at.token);
    }));
    socket_.async_handshake("localhost", "/api/v1/stream", [this](const beast::error_code& error) { on_open(error); });
  }

  const bool is_reading;
  std::atomic<bool> is_open{false};
  std::atomic<std::size_t> messages{0};

private:
  void on_open(const beast::error_code& error) {
    require(!error, "a viewer's socket did not open: " + error.message());
    is_open = true;
    for (const auto& view : wanted_.views) {
      const auto request = fmt::format(R"({{"type":"subscribe","id":"{0}","view":"{0}"}})", view);
      socket_.write(asio::buffer(request));
    }
    if (is_reading)
      read_next();
  }

  void read_next() {
    frame_.clear();
    socket_.async_read(frame_, beast::bind_front_handler(&stream_viewer::on_frame, this));
  }

  void on_frame(const beast::error_code& error, std::size_t size) {
    is_open = !error;
    if (error)
      return;
    if (wanted_.on_message)
      wanted_.on_message({static_cast<const char*>(frame_.data().data()), size});
    ++messages;
    read_next();
  }

  const stream_viewers::plan& wanted_;
  beast::websocket::stream<asio::ip::tcp::socket> socket_;
  beast::flat_buffer frame_;
};

} // namespace

struct stream_viewers::machinery {
  plan wanted;
  boost::asio::io_context io{1};
  std::deque<stream_viewer> viewers;
  std::thread thread;
};

stream_viewers::stream_viewers(plan wanted) : machinery_{std::make_unique<machinery>()} {
  auto& all = *machinery_;
  all.wanted = std::move(wanted);
  for (std::size_t number = 0; number < all.wanted.reading + all.wanted.never_reading; ++number)
    all.viewers.emplace_back(all.io, all.wanted, number < all.wanted.reading);
  while (!std::ranges::all_of(all.viewers, [](const stream_viewer& each) { return each.is_open.load(); }))
    require(all.io.run_one_for(std::chrono::seconds{10}) != 0, "a viewer's socket did not open");
  all.thread = std::thread{[&all] { all.io.run(); }};
}

stream_viewers::~stream_viewers() {
  machinery_->io.stop();
  machinery_->thread.join();
}

std::size_t stream_viewers::least_messages() const {
  auto least = std::numeric_limits<std::size_t>::max();
  for (const auto& each : machinery_->viewers)
    if (each.is_reading)
      least = std::min(least, each.is_open ? each.messages.load() : 0);
  return least;
}

} // namespace cafnode::bench
