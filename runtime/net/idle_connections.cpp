#include "runtime/net/idle_connections.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <sys/socket.h>
#include <tuple>

namespace cafnode::net {

namespace {

bool is_same_route(const dial_options& a, const dial_options& b) {
  return std::tie(a.host, a.port, a.tls, a.proxy, a.name_servers) ==
         std::tie(b.host, b.port, b.tls, b.proxy, b.name_servers);
}

/// Whether the server has neither closed it nor sent what nobody asked for.
bool is_quiet(http_socket& socket) {
  char byte = 0;
  if (auto* tls = socket.stream.tls())
    return tls->read(&byte, 1).outcome == tls_outcome::wants_read;
  return ::recv(socket.stream.socket().native_handle(), &byte, 1, MSG_PEEK | MSG_DONTWAIT) < 0 && errno == EAGAIN;
}

void watch_idle(const std::shared_ptr<http_socket>& socket) {
  socket->stream.socket().async_wait(tcp_socket::wait_read, [socket, uses = socket->uses](const error_code& error) {
    if (socket->uses != uses)
      return;
    if (!error && socket->stream.socket().is_open() && is_quiet(*socket))
      watch_idle(socket);
    else
      socket->close();
  });
}

/// Three quarters of the time that the server announces.
std::chrono::milliseconds idle_allowed(std::string_view announced, std::chrono::milliseconds most) {
  constexpr std::string_view key = "timeout=";
  constexpr std::chrono::milliseconds per_second{750};
  const auto at = announced.find(key);
  std::uint16_t seconds = 0;
  if (at == std::string_view::npos ||
      std::from_chars(announced.data() + at + key.size(), announced.data() + announced.size(), seconds).ec !=
          std::errc{})
    return most;
  return std::min(most, seconds * per_second);
}

} // namespace

void http_socket::close() {
  idle_timer.cancel();
  stream.close();
  reservation = nullptr;
}

std::shared_ptr<http_socket> idle_connections::take(const dial_options& where) {
  forget_closed();
  for (auto left = idle_.size(); left > 0; --left) {
    auto socket = idle_[left - 1].lock();
    if (!is_same_route(socket->dialed, where))
      continue;
    idle_.erase(idle_.begin() + static_cast<std::ptrdiff_t>(left - 1));
    if (!is_quiet(*socket)) {
      socket->close();
      continue;
    }
    ++socket->uses;
    error_code ignored;
    socket->stream.socket().cancel(ignored);
    socket->idle_timer.cancel();
    return socket;
  }
  return nullptr;
}

void idle_connections::keep(const std::shared_ptr<http_socket>& socket, std::string_view announced) {
  forget_closed();
  idle_.push_back(socket);
  watch_idle(socket);
  socket->idle_timer.expires_after(idle_allowed(announced, limits_.idle_max));
  socket->idle_timer.async_wait([socket, uses = socket->uses](const error_code&) {
    if (socket->uses == uses)
      socket->close();
  });
  if (idle_.size() > limits_.idle_connections_max)
    idle_.front().lock()->close();
}

void idle_connections::close_all() {
  forget_closed();
  for (const auto& each : std::exchange(idle_, {}))
    each.lock()->close();
}

void idle_connections::forget_closed() {
  std::erase_if(idle_, [](const auto& each) {
    const auto socket = each.lock();
    return !socket || !socket->stream.socket().is_open();
  });
}

} // namespace cafnode::net
