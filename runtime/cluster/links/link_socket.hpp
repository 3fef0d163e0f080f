#pragma once

#include <mutex>

namespace cafnode::cluster {

/// The socket of a link, which CAF's broker reads, writes and closes, for whoever has to end the link before that. Any
/// thread.
class link_socket {
public:
  explicit link_socket(int socket) noexcept : socket_{socket} {}

  /// Ends the link at once: the broker notices.
  void cut() noexcept;

  /// It is about to be closed: nobody touches it any more.
  void gone() noexcept;

private:
  std::mutex mutex_;
  int socket_;
};

} // namespace cafnode::cluster
