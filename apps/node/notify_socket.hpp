#pragma once

#include <chrono>
#include <optional>
#include <string_view>
#include <sys/socket.h>
#include <sys/un.h>

namespace cafnode::node {

/// The service manager's socket, as sd_notify(3) describes it: $NOTIFY_SOCKET, a path or an abstract `@name`.
class notify_socket {
public:
  /// Reads the environment. An unusable address is logged, and leaves this closed.
  notify_socket();
  ~notify_socket();
  notify_socket(const notify_socket&) = delete;
  notify_socket& operator=(const notify_socket&) = delete;

  [[nodiscard]] bool is_open() const noexcept { return descriptor_ >= 0; }

  /// Waits up to a second for room, and logs a failure. Any thread.
  void send(std::string_view message) const;

  /// Never waits: for what is sent again anyway. Whether it was sent. Any thread.
  bool try_send(std::string_view message) const noexcept;

private:
  [[nodiscard]] bool send_with(std::string_view message, int flags) const noexcept;

  sockaddr_un address_{};
  socklen_t address_size_ = 0;
  int descriptor_ = -1;
};

/// $WATCHDOG_USEC, unless it is unset, malformed or meant for another process.
[[nodiscard]] std::optional<std::chrono::milliseconds> watchdog_timeout();

} // namespace cafnode::node
