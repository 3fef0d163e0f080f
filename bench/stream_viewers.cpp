#include "bench/stream_viewers.hpp"

#include "bench/contest.hpp"
#include "runtime/net/ws_link.hpp"

#include <boost/asio/io_context.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <limits>
#include <thread>
#include <utility>

namespace cafnode::bench {

namespace {

class stream_viewer final : public net::ws_link_handler {
public:
  stream_viewer(boost::asio::io_context& io, const stream_viewers::plan& wanted, bool reads)
      : is_reading{reads}, wanted_{wanted} {
    net::dial_options options;
    options.host = "127.0.0.1";
    options.port = wanted.port;
    options.path = "/api/v1/stream";
    link_ = net::make_ws_link(io, options, {}, *this);
    link_->open();
  }

  void on_link_open() override {
    is_open = true;
    for (const auto& view : wanted_.views)
      link_->send(fmt::format(R"({{"type":"subscribe","id":"{0}","view":"{0}"}})", view));
    if (is_reading)
      link_->read_next();
  }

  void on_link_frame() override {
    if (wanted_.on_message)
      wanted_.on_message(link_->frame());
    ++messages;
    link_->read_next();
  }

  void on_link_closed(const net::close_info& /*info*/) override { is_open = false; }

  const bool is_reading;
  std::atomic<bool> is_open{false};
  std::atomic<std::size_t> messages{0};

private:
  const stream_viewers::plan& wanted_;
  std::unique_ptr<net::ws_link> link_;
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
