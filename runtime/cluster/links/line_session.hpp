#pragma once

#include "runtime/cluster/beats/beat_seal.hpp"

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string_view>

struct ssl_st;

namespace cafnode::cluster {

/// How bytes go through a socket that does not block and is somebody else's: by a TLS session whose handshake is over,
/// or as they are. One thread at a time.
class line_session {
public:
  /// How many bytes; 0: not now; none: the connection is over.
  using progress = std::optional<std::size_t>;

  /// Takes `tls` over; null: there is none.
  line_session(int socket, ssl_st* tls) noexcept;

  [[nodiscard]] progress read(std::span<char> into);

  /// What was not taken has to be the beginning of what is written next.
  [[nodiscard]] progress write(std::string_view bytes);

  /// From now on it takes from the socket all that is there, in one call.
  void read_ahead() noexcept;

  /// Whether bytes were taken from the socket and not read yet: those wake nobody.
  [[nodiscard]] bool has_more() const noexcept;

  /// Both ends have the same. With TLS nobody else can (RFC 8446, 7.5: HKDF over the session's secret); without it
  /// everybody has.
  [[nodiscard]] beat_key key() const;

private:
  int socket_;
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> tls_;
};

} // namespace cafnode::cluster
