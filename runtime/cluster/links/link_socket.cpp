#include "runtime/cluster/links/link_socket.hpp"

#include <sys/socket.h>

namespace cafnode::cluster {

void link_socket::cut() noexcept {
  const std::lock_guard guard{mutex_};
  if (socket_ >= 0)
    ::shutdown(socket_, SHUT_RDWR);
}

void link_socket::gone() noexcept {
  const std::lock_guard guard{mutex_};
  socket_ = -1;
}

} // namespace cafnode::cluster
