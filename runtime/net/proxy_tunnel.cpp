#include "runtime/net/proxy_tunnel.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/net/tls_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <sys/socket.h>

namespace cafnode::net {

proxy_tunnel::proxy_tunnel(const dial_options& options, int socket)
    : proxy_{*options.proxy},
      socket_{socket},
      handshake_{proxy_.kind == proxy_kind::socks5 ? make_socks5_handshake(proxy_, options.host, options.port)
                                                   : make_connect_handshake(proxy_, options.host, options.port)},
      needs_tls_{proxy_.kind == proxy_kind::https} {
  CAFNODE_INVARIANT(!needs_tls_ || proxy_.trust != nullptr, "an https proxy without a trust store");
}

const char* proxy_tunnel::stage() const noexcept {
  if (needs_tls_)
    return "the TLS handshake with the proxy";
  return proxy_.kind == proxy_kind::socks5 ? "the SOCKS5 handshake" : "the CONNECT handshake";
}

tls_outcome proxy_tunnel::advance() {
  auto outcome = needs_tls_ ? secure() : tls_outcome::done;
  while (outcome == tls_outcome::done && handshake_->status() == proxy_handshake::state::running)
    outcome = handshake_->output().empty() ? read() : write();
  switch (outcome) {
  case tls_outcome::done:
    return handshake_->status() == proxy_handshake::state::open ? outcome : fail(handshake_->reason());
  case tls_outcome::ended:
    return fail(fmt::format("it closed the connection in {}", stage()));
  case tls_outcome::failed:
    if (!fault_.empty())
      return outcome;
    return fail(fmt::format("{}, in {}", tls_ ? tls_->fault() : std::strerror(socket_error_), stage()));
  default:
    return outcome;
  }
}

tls_outcome proxy_tunnel::secure() {
  if (!tls_) {
    const auto trust = proxy_.trust->current();
    if (!trust)
      return fail(trust.fault());
    tls_ = std::make_unique<tls_session>(*trust.value(), tls_role::client, socket_, proxy_.host);
  }
  const auto outcome = tls_->handshake().outcome;
  needs_tls_ = outcome != tls_outcome::done;
  return outcome;
}

tls_outcome proxy_tunnel::write() {
  const auto bytes = handshake_->output();
  const auto step =
      tls_ ? tls_->write(bytes.data(), bytes.size())
           : socket_step(::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL), tls_outcome::wants_write);
  handshake_->sent(step.bytes);
  return step.outcome;
}

tls_outcome proxy_tunnel::read() {
  std::array<char, 64> block{};
  const auto size = std::min(block.size(), handshake_->wanted());
  const auto step = tls_ ? tls_->read(block.data(), size)
                         : socket_step(::recv(socket_, block.data(), size, 0), tls_outcome::wants_read);
  if (step.outcome == tls_outcome::done)
    handshake_->take({block.data(), step.bytes});
  return step.outcome;
}

tls_step proxy_tunnel::socket_step(long moved, tls_outcome if_blocked) {
  if (moved > 0)
    return {tls_outcome::done, static_cast<std::size_t>(moved)};
  if (moved == 0)
    return {tls_outcome::ended, 0};
  socket_error_ = errno;
  return {socket_error_ == EAGAIN || socket_error_ == EINTR ? if_blocked : tls_outcome::failed, 0};
}

tls_outcome proxy_tunnel::fail(std::string fault) {
  fault_ = std::move(fault);
  return tls_outcome::failed;
}

} // namespace cafnode::net
