#include "apps/node/notify_socket.hpp"

#include "runtime/observe/log.hpp"

#include <cerrno>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <unistd.h>

namespace cafnode::node {

namespace {

const observe::channel notify_log{"node"};

std::string_view variable_text(const char* name) {
  const char* text = std::getenv(name);
  return text == nullptr ? "" : text;
}

std::optional<std::int64_t> variable_number(const char* name) {
  const auto text = variable_text(name);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && end == text.data() + text.size() ? std::optional{number} : std::nullopt;
}

} // namespace

notify_socket::notify_socket() {
  const auto path = variable_text("NOTIFY_SOCKET");
  if (path.empty())
    return;
  if ((path.front() != '/' && path.front() != '@') || path.size() >= sizeof address_.sun_path) {
    notify_log.error("NOTIFY_SOCKET is not the address of a unix socket, so the service manager is not notified");
    return;
  }
  address_.sun_family = AF_UNIX;
  path.copy(address_.sun_path, path.size());
  if (path.front() == '@')
    address_.sun_path[0] = '\0';
  address_size_ = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  descriptor_ = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const timeval patience{1, 0};
  if (descriptor_ < 0 || ::setsockopt(descriptor_, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) != 0)
    notify_log.error("the service manager could not be notified",
                     {observe::kv("err", std::string{std::strerror(errno)})});
}

notify_socket::~notify_socket() {
  if (is_open())
    ::close(descriptor_);
}

void notify_socket::send(std::string_view message) const {
  if (is_open() && !send_with(message, 0))
    notify_log.error("the service manager could not be notified",
                     {observe::kv("err", std::string{std::strerror(errno)})});
}

bool notify_socket::try_send(std::string_view message) const noexcept {
  return is_open() && send_with(message, MSG_DONTWAIT);
}

bool notify_socket::send_with(std::string_view message, int flags) const noexcept {
  return ::sendto(descriptor_, message.data(), message.size(), flags | MSG_NOSIGNAL,
                  reinterpret_cast<const sockaddr*>(&address_), address_size_) >= 0;
}

std::optional<std::chrono::milliseconds> watchdog_timeout() {
  const auto timeout_us = variable_number("WATCHDOG_USEC");
  const bool is_ours = variable_text("WATCHDOG_PID").empty() || variable_number("WATCHDOG_PID") == ::getpid();
  if (!timeout_us || *timeout_us <= 0 || !is_ours)
    return std::nullopt;
  return std::chrono::ceil<std::chrono::milliseconds>(std::chrono::microseconds{*timeout_us});
}

} // namespace cafnode::node
