#include "chaos/shim/socks_proxy.hpp"

#include <boost/asio/write.hpp>

#include <algorithm>
#include <array>
#include <poll.h>

namespace cafnode::chaos {

using boost::system::error_code;

namespace {

constexpr way through_proxy{0, 1};
constexpr std::chrono::milliseconds proxy_retry{50}; // also how often a relay looks whether it is still held

/// Asks the kernel, which knows of a close before the handler that reads it has run.
bool is_peer_connected(boost::asio::ip::tcp::socket& socket) {
  pollfd closed{socket.native_handle(), POLLRDHUP, 0};
  return socket.is_open() && ::poll(&closed, 1, 0) == 0;
}

template<class Item, class Work>
void for_each_alive(const std::vector<std::weak_ptr<Item>>& items, Work work) {
  for (const auto& each : items)
    if (const auto alive = each.lock())
      work(*alive);
}

} // namespace

struct socks_proxy::client {
  tcp::socket socket;
  socks_handshake handshake;
  std::array<char, 512> bytes{};
};

socks_proxy::socks_proxy(boost::asio::io_context& io, std::string name, const std::string& address, socks_access access)
    : status_{std::move(name), address},
      access_{std::move(access)},
      delays_{{0, 0}, distances::none, 1},
      acceptor_{io, {boost::asio::ip::make_address_v4(address), 0}},
      endpoint_{acceptor_.local_endpoint()},
      retry_{io} {
  status_.port = endpoint_.port();
  accept();
}

proxy_status socks_proxy::status() const {
  auto now = status_;
  now.faults = faults_.size();
  now.longest_hold = std::max(now.longest_hold, hold_until_now());
  return now;
}

bool socks_proxy::has(socks_fault::kind kind) const {
  return std::ranges::any_of(faults_, [kind](const auto& each) { return each.second.fault.what == kind; });
}

/// The longest that the faults under way can have delayed a byte.
std::chrono::milliseconds socks_proxy::hold_until_now() const {
  std::chrono::milliseconds held{0};
  if (has(socks_fault::kind::stall) || has(socks_fault::kind::late))
    held = std::chrono::ceil<std::chrono::milliseconds>(base::clock::now() - holding_since_) + proxy_retry;
  for (const auto& [number, open] : faults_)
    if (open.fault.what == socks_fault::kind::lag)
      held += open.fault.time;
  return held;
}

void socks_proxy::hold(const open_fault& open, bool is_held) {
  const auto kind = open.fault.what;
  for_each_alive(open.relays, [kind, is_held](tcp_relay& relay) {
    if (kind == socks_fault::kind::stall || kind == socks_fault::kind::late)
      relay.hold(0, is_held);
    if (kind == socks_fault::kind::stall)
      relay.hold(1, is_held);
  });
}

void socks_proxy::begin(std::uint64_t number, const socks_fault& fault) {
  const auto now = base::clock::now();
  if (!has(socks_fault::kind::stall) && !has(socks_fault::kind::late))
    holding_since_ = now;
  auto& open = faults_.emplace(number, open_fault{fault, relays_, boost::asio::steady_timer{retry_.get_executor()}})
                   .first->second;
  hold(open, true);
  if (fault.what == socks_fault::kind::kill) {
    close_port();
    reset_handshakes();
    for_each_alive(relays_, [](tcp_relay& relay) { relay.reset(); });
  } else if (fault.what == socks_fault::kind::lag) {
    open.delay = delays_.begin({{through_proxy, through_proxy.back()}, {.delay = fault.time}}, now);
  } else if (fault.what == socks_fault::kind::late) {
    open.cut.expires_after(fault.time);
    open.cut.async_wait([relays = relays_](const error_code& healed) {
      if (!healed)
        for_each_alive(relays, [](tcp_relay& relay) { relay.reset_dialer(); });
    });
  }
}

void socks_proxy::heal(std::uint64_t number) {
  status_.longest_hold = status().longest_hold;
  const auto healed = faults_.extract(number);
  if (!healed)
    return;
  const auto& open = healed.mapped();
  hold(open, false);
  delays_.heal(open.delay, base::clock::now());
  if (open.fault.what == socks_fault::kind::stall)
    reset_handshakes(); // their bytes were thrown away
  if (open.fault.what == socks_fault::kind::kill)
    listen();
}

void socks_proxy::reset_handshakes() {
  for_each_alive(handshakes_, [](client& each) {
    error_code ignored; // it may be closed already
    each.socket.set_option(tcp::socket::linger{true, 0}, ignored);
    each.socket.close(ignored);
  });
}

/// The port stays bound, so that no other program gets it meanwhile.
void socks_proxy::close_port() {
  error_code ignored; // `listen` tries again
  retry_.cancel();
  acceptor_.close(ignored);
  acceptor_.open(tcp::v4(), ignored);
  acceptor_.set_option(tcp::acceptor::reuse_address{true}, ignored);
  acceptor_.bind(endpoint_, ignored);
}

void socks_proxy::listen() {
  if (has(socks_fault::kind::kill))
    return;
  error_code error;
  if (acceptor_.local_endpoint(error) != endpoint_)
    close_port();
  if (acceptor_.local_endpoint(error) == endpoint_)
    acceptor_.listen(tcp::acceptor::max_listen_connections, error);
  accept();
}

void socks_proxy::accept() {
  acceptor_.async_accept([this](const error_code& error, tcp::socket socket) {
    if (error == boost::asio::error::operation_aborted || has(socks_fault::kind::kill))
      return;
    if (!error) {
      admit(std::move(socket));
      return accept();
    }
    retry_.expires_after(proxy_retry); // out of files, perhaps
    retry_.async_wait([this](const error_code& cancelled) {
      if (!cancelled)
        listen();
    });
  });
}

void socks_proxy::admit(tcp::socket socket) {
  std::erase_if(handshakes_, [](const auto& each) { return each.expired(); });
  std::erase_if(relays_, [](const auto& each) { return each.expired(); });
  std::size_t open = 1;
  for_each_alive(handshakes_, [&open](client& each) { open += is_peer_connected(each.socket) ? 1 : 0; });
  for_each_alive(relays_, [&open](tcp_relay& each) { open += is_peer_connected(each.dialer()) ? 1 : 0; });
  status_.clients_max = std::max(status_.clients_max, open);
  if (handshakes_.size() + relays_.size() >= connections_max)
    return;
  const auto made = std::make_shared<client>(client{std::move(socket), socks_handshake{access_}});
  handshakes_.push_back(made);
  read(made);
}

void socks_proxy::read(const std::shared_ptr<client>& from) {
  from->socket.async_read_some(
      boost::asio::buffer(from->bytes, from->handshake.missing()),
      [this, from](const error_code& error, std::size_t size) {
        if (!error && from->socket.is_open())
          has(socks_fault::kind::stall) ? read(from) : answer(from, {from->bytes.data(), size});
      });
}

void socks_proxy::answer(const std::shared_ptr<client>& from, std::string_view bytes) {
  const auto reply = from->handshake.take(bytes);
  error_code error;
  boost::asio::write(from->socket, boost::asio::buffer(reply), error); // ten bytes at most: it does not wait
  if (error || from->handshake.current() == socks_handshake::step::refused)
    return;
  if (from->handshake.current() != socks_handshake::step::granted)
    return read(from);
  const auto relay = std::make_shared<tcp_relay>(delays_, through_proxy, std::move(from->socket));
  relay->start(endpoint_.address(), {boost::asio::ip::address_v4::loopback(), access_.target_port});
  relays_.push_back(relay);
}

} // namespace cafnode::chaos
