#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// Whom a proxy serves, and the only port of loopback that it leads to.
struct socks_access {
  std::string username;
  std::string password;
  std::uint16_t target_port = 0;
};

/// The server's side of a SOCKS5 CONNECT with a login (RFC 1928 and 1929). Pure.
class socks_handshake {
public:
  enum class step : std::uint8_t { greeting, login, request, granted, refused };

  /// `access` outlives it.
  explicit socks_handshake(const socks_access& access) : access_{&access} {}

  [[nodiscard]] step current() const noexcept { return step_; }

  /// How many bytes may be read without passing the end of the next message; 0 once it is granted or refused.
  [[nodiscard]] std::size_t missing() const noexcept;

  /// Takes at most `missing()` bytes, and gives the reply if they complete a message.
  [[nodiscard]] std::string take(std::string_view bytes);

private:
  [[nodiscard]] std::size_t byte_at(std::size_t place) const noexcept;
  [[nodiscard]] bool is_allowed_target() const;
  [[nodiscard]] std::string reply();

  const socks_access* access_;
  step step_ = step::greeting;
  std::string message_;
};

} // namespace cafnode::chaos
