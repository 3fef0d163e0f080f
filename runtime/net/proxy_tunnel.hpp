#pragma once

#include "runtime/net/dial_options.hpp"
#include "runtime/net/proxy_handshake.hpp"
#include "runtime/net/tls_session.hpp"

#include <memory>
#include <string>

namespace cafnode::net {

/// Opens a tunnel over a connected, non-blocking socket that somebody else owns: TLS with an https proxy, then the
/// proxy's handshake. One thread.
class proxy_tunnel {
public:
  /// `options` has a proxy that is not `direct`, and outlives the tunnel.
  proxy_tunnel(const dial_options& options, int socket);

  /// Goes as far as the socket allows. After `wants_*`, call again once the socket is ready for that.
  [[nodiscard]] tls_outcome advance();

  /// After `failed`: why, and whether the proxy works and only cannot or may not reach the target.
  [[nodiscard]] const std::string& fault() const noexcept { return fault_; }

  [[nodiscard]] bool refused() const noexcept { return handshake_->status() == proxy_handshake::state::refused; }

  /// What is under way, as "the SOCKS5 handshake".
  [[nodiscard]] const char* stage() const noexcept;

  /// After `done`: the TLS that carries the tunnel; null unless the proxy is https.
  [[nodiscard]] std::unique_ptr<tls_session> take_tls() noexcept { return std::move(tls_); }

private:
  tls_outcome secure();
  tls_outcome write();
  tls_outcome read();
  tls_outcome fail(std::string fault);
  [[nodiscard]] tls_step socket_step(long moved, tls_outcome if_blocked);

  const proxy_options& proxy_;
  int socket_;
  std::unique_ptr<proxy_handshake> handshake_;
  std::unique_ptr<tls_session> tls_;
  bool needs_tls_;
  int socket_error_ = 0;
  std::string fault_;
};

} // namespace cafnode::net
