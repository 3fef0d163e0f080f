#include "bench/wire_socket.hpp"

#include "bench/contest.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace cafnode::bench {

namespace {

bool becomes_ready(int socket, short event, int within_ms = wire_socket::silence_max_ms) {
  pollfd waits{socket, event, 0};
  return ::poll(&waits, 1, within_ms) > 0;
}

sockaddr_in loopback_at(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  address.sin_port = htons(port);
  return address;
}

/// OpenSSL would take a fault that stays in the thread's queue for one of the next connection.
int take_tls_error(SSL* tls, int result) {
  const int why = SSL_get_error(tls, result);
  ERR_clear_error();
  return why;
}

} // namespace

int listen_on_loopback(std::uint16_t& port) {
  const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  auto bound = loopback_at(0);
  socklen_t size = sizeof bound;
  auto* address = reinterpret_cast<sockaddr*>(&bound);
  require(::bind(listener, address, size) == 0 && ::listen(listener, SOMAXCONN) == 0 &&
              ::getsockname(listener, address, &size) == 0,
          "there is no free port on loopback");
  port = ntohs(bound.sin_port);
  return listener;
}

int dial_loopback(std::uint16_t port, int receive_bytes) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (receive_bytes != 0)
    ::setsockopt(socket, SOL_SOCKET, SO_RCVBUF, &receive_bytes, sizeof receive_bytes);
  auto server = loopback_at(port);
  require(::connect(socket, reinterpret_cast<sockaddr*>(&server), sizeof server) == 0, "a client cannot connect");
  return socket;
}

int accept_next(int listener) {
  require(becomes_ready(listener, POLLIN), "the benchmark waits in vain for a connection");
  return ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
}

wire_socket::wire_socket(int connected, ssl_ctx_st* tls)
    : socket_{std::make_unique<base::descriptor>(connected)}, tls_{tls != nullptr ? SSL_new(tls) : nullptr, SSL_free} {
  const int on = 1;
  ::setsockopt(connected, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (tls == nullptr)
    return;
  std::signal(SIGPIPE, SIG_IGN); // OpenSSL writes without MSG_NOSIGNAL
  ::fcntl(connected, F_SETFL, O_NONBLOCK);
  SSL_set_fd(tls_.get(), connected);
  SSL_set_read_ahead(tls_.get(), 1); // one system call for a record, not two
  if (SSL_is_server(tls_.get()) == 1)
    SSL_set_accept_state(tls_.get());
  else
    SSL_set_connect_state(tls_.get());
}

bool wire_socket::receive(std::string& into) {
  constexpr int bytes_max = 65'536;
  std::array<char, bytes_max> some; // not set to zeros each time
  const auto before = into.size();
  do {
    const auto got = tls_ ? SSL_read(tls_.get(), some.data(), bytes_max)
                          : static_cast<int>(::recv(descriptor(), some.data(), bytes_max, MSG_DONTWAIT));
    if (got <= 0) {
      require(tls_ ? take_tls_error(tls_.get(), got) == SSL_ERROR_WANT_READ : got < 0 && errno == EAGAIN,
              "a connection of the benchmark has ended");
      break;
    }
    into.append(some.data(), static_cast<std::size_t>(got));
  } while (tls_ && SSL_has_pending(tls_.get()) == 1); // no poll would show what OpenSSL has read ahead
  return into.size() > before;
}

void wire_socket::wait_and_receive(std::string& into, int within_ms) {
  do
    require(becomes_ready(descriptor(), POLLIN, within_ms), "the benchmark waits in vain for a message");
  while (!receive(into));
}

void wire_socket::send(std::string_view bytes) {
  if (!tls_) {
    ::send(descriptor(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    return;
  }
  while (!bytes.empty()) {
    const int sent = SSL_write(tls_.get(), bytes.data(), static_cast<int>(bytes.size()));
    if (sent > 0) {
      bytes.remove_prefix(static_cast<std::size_t>(sent));
      continue;
    }
    const int why = take_tls_error(tls_.get(), sent);
    if (!(why == SSL_ERROR_WANT_READ && becomes_ready(descriptor(), POLLIN)) &&
        !(why == SSL_ERROR_WANT_WRITE && becomes_ready(descriptor(), POLLOUT)))
      return;
  }
}

} // namespace cafnode::bench
