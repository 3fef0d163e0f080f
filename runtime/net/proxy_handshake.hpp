#pragma once

#include "runtime/base/wiped_text.hpp"
#include "runtime/net/proxy_options.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::net {

/// Asks a proxy for a tunnel. Pure: the caller sends all of `output()`, then reads at most `wanted()` bytes and hands
/// them to `take()`, until the state changes. No byte of the tunnel is ever asked for.
class proxy_handshake {
public:
  enum class state : std::uint8_t {
    running,
    open,    // what follows is the target's
    failed,  // the proxy is of no use: another protocol, or a refused login
    refused, // the proxy works, and cannot or may not reach the target
  };

  /// The longest answer that is read.
  static constexpr std::size_t answer_bytes_max = std::size_t{8} << 10U;

  proxy_handshake() = default;
  proxy_handshake(const proxy_handshake&) = delete;
  proxy_handshake& operator=(const proxy_handshake&) = delete;
  virtual ~proxy_handshake() = default;

  [[nodiscard]] state status() const noexcept { return state_; }

  /// Why it failed or was refused: short, printable, and without the password.
  [[nodiscard]] const std::string& reason() const noexcept { return reason_; }

  /// What is still to be sent. It may hold the password.
  [[nodiscard]] std::string_view output() const noexcept { return std::string_view{output_}.substr(sent_); }

  /// The first `count` bytes of `output()` were sent.
  void sent(std::size_t count) noexcept { sent_ += count; }

  /// How many more bytes the answer has at least; 1 or more while it is running.
  [[nodiscard]] virtual std::size_t wanted() const noexcept = 0;

  /// The next bytes of the answer, `wanted()` at most.
  virtual void take(std::string_view bytes) = 0;

protected:
  void send(base::wiped_text message) {
    output_ = std::move(message);
    sent_ = 0;
  }

  void end(state outcome, std::string reason = {}) {
    state_ = outcome;
    reason_ = std::move(reason);
  }

private:
  state state_ = state::running;
  std::string reason_;
  base::wiped_text output_;
  std::size_t sent_ = 0;
};

/// RFC 1928, with the login of RFC 1929. `proxy` outlives it.
[[nodiscard]] std::unique_ptr<proxy_handshake> make_socks5_handshake(const proxy_options& proxy,
                                                                     const std::string& host, std::uint16_t port);

/// CONNECT of RFC 9110, 9.3.6, with the Basic login of RFC 7617. `proxy` outlives it.
[[nodiscard]] std::unique_ptr<proxy_handshake> make_connect_handshake(const proxy_options& proxy,
                                                                      const std::string& host, std::uint16_t port);

} // namespace cafnode::net
