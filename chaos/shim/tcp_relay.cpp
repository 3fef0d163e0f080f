#include "chaos/shim/tcp_relay.hpp"

#include <boost/asio/write.hpp>

namespace cafnode::chaos {

using boost::system::error_code;

tcp_relay::tcp_relay(way_map& ways, way dialed, tcp::socket accepted)
    : ways_{ways},
      dialed_{dialed},
      made_{base::clock::now()},
      ends_{side{std::move(accepted)}, side{tcp::socket{ends_[0].socket.get_executor()}}} {}

void tcp_relay::start(const boost::asio::ip::address& from, const tcp::endpoint& to) {
  error_code error;
  auto& onward = ends_[1].socket;
  onward.open(to.protocol(), error);
  if (!error)
    onward.bind({from, 0}, error);
  if (error)
    return reset();
  for (auto& each : ends_)
    each.socket.set_option(tcp::no_delay{true}, error);
  onward.async_connect(to, [self = shared_from_this()](const error_code&) { // a refusal is read as an end
    self->read(0);
    self->read(1);
  });
}

void tcp_relay::strike(const way_fault& fault) {
  for (const std::size_t end : {0U, 1U}) {
    if (std::ranges::count(fault.ways, way_of(end)) == 0)
      continue;
    ends_[end].is_swallowed = true;
    if (fault.blow == line_blow::reset)
      reset();
  }
}

void tcp_relay::reset() {
  for (auto& each : ends_) {
    error_code ignored; // it may be closed already
    each.socket.set_option(tcp::socket::linger{true, 0}, ignored);
    each.socket.close(ignored);
    each.timer.cancel();
    each.is_swallowed = true;
  }
}

void tcp_relay::reset_dialer() {
  error_code ignored; // it may be closed already
  dialer().set_option(tcp::socket::linger{true, 0}, ignored);
  dialer().close(ignored);
}

void tcp_relay::read(std::size_t end) {
  auto& own = ends_[end];
  if (own.has_ended || own.sent.size() >= chunks_max || std::exchange(own.is_reading, true))
    return;
  own.socket.async_read_some(boost::asio::buffer(own.bytes),
                             [self = shared_from_this(), &own, end](const error_code& error, std::size_t size) {
                               own.is_reading = false;
                               own.has_ended = error.failed();
                               if (!own.is_swallowed)
                                 self->send(end, {own.bytes.data(), size});
                               self->read(end);
                             });
}

void tcp_relay::send(std::size_t end, std::string bytes) {
  const auto due = ways_.segment(way_of(end), bytes.size(), base::clock::now());
  ends_[end].sent.emplace_back(due, std::move(bytes));
  if (ends_[end].sent.size() == 1)
    carry(end);
}

/// The first of what is on its way, and then the next.
void tcp_relay::carry(std::size_t end) {
  constexpr std::chrono::milliseconds tried_again{50};
  auto& own = ends_[end];
  const auto now = base::clock::now();
  const auto& [due, bytes] = own.sent.front();
  if (ways_.is_given_up(dialed_, made_, now))
    return reset();
  if (due > now || own.holds > 0 || ways_.is_cut(way_of(end))) {
    own.timer.expires_at(due > now ? due : now + tried_again);
    return own.timer.async_wait([self = shared_from_this(), end](const error_code& stopped) {
      if (!stopped)
        self->carry(end);
    });
  }
  auto& other = ends_[1 - end].socket;
  if (error_code ignored; bytes.empty())
    return static_cast<void>(other.shutdown(tcp::socket::shutdown_send, ignored));
  // Where it fails, who reads that socket finds its end.
  boost::asio::async_write(other, boost::asio::buffer(bytes),
                           [self = shared_from_this(), &own, end](const error_code&, std::size_t) {
                             own.sent.pop_front();
                             self->read(end);
                             if (!own.sent.empty())
                               self->carry(end);
                           });
}

} // namespace cafnode::chaos
