#include "runtime/cluster/links/line_session.hpp"

#include "runtime/base/invariant.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <cerrno>
#include <sys/socket.h>

namespace cafnode::cluster {

namespace {

line_session::progress of_socket(ssize_t got) {
  if (got > 0)
    return static_cast<std::size_t>(got);
  return got < 0 && (errno == EAGAIN || errno == EINTR) ? line_session::progress{0} : std::nullopt;
}

line_session::progress of_failed(SSL* tls) {
  const int wants = ::SSL_get_error(tls, 0);
  ::ERR_clear_error();
  return wants == SSL_ERROR_WANT_READ || wants == SSL_ERROR_WANT_WRITE ? line_session::progress{0} : std::nullopt;
}

} // namespace

line_session::line_session(int socket, ssl_st* tls) noexcept : socket_{socket}, tls_{tls, ::SSL_free} {}

line_session::progress line_session::read(std::span<char> into) {
  if (!tls_)
    return of_socket(::recv(socket_, into.data(), into.size(), 0));
  std::size_t done = 0;
  return ::SSL_read_ex(tls_.get(), into.data(), into.size(), &done) == 1 ? progress{done} : of_failed(tls_.get());
}

line_session::progress line_session::write(std::string_view bytes) {
  if (!tls_)
    return of_socket(::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL));
  std::size_t done = 0;
  ::ERR_clear_error(); // any thread writes, and what it has left there would be taken for this session's
  return ::SSL_write_ex(tls_.get(), bytes.data(), bytes.size(), &done) == 1 ? progress{done} : of_failed(tls_.get());
}

void line_session::read_ahead() noexcept {
  if (!tls_)
    return;
  ::SSL_set_read_ahead(tls_.get(), 1);
  SSL_clear_mode(tls_.get(), SSL_MODE_RELEASE_BUFFERS);
}

bool line_session::has_more() const noexcept {
  return tls_ && ::SSL_has_pending(tls_.get()) == 1;
}

beat_key line_session::key() const {
  constexpr std::string_view label = "EXPORTER-caf-node-heartbeat";
  beat_key key{};
  const bool is_made = !tls_ || ::SSL_export_keying_material(tls_.get(), key.data(), key.size(), label.data(),
                                                             label.size(), nullptr, 0, 0) == 1;
  CAFNODE_INVARIANT(is_made, "OpenSSL gives no key of a session that it has made");
  return key;
}

} // namespace cafnode::cluster
