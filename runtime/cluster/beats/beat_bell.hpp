#pragma once

#include "runtime/cluster/beats/beat_port.hpp"

#include <poll.h>
#include <sys/eventfd.h>

namespace cafnode::cluster {

/// Wakes a thread before its time. Any thread rings, and never waits for that.
class beat_bell {
public:
  void ring() const noexcept { ::eventfd_write(bell_.get(), 1); }

  /// True: it was rung before `until_us`.
  [[nodiscard]] bool wait(std::uint64_t until_us) const noexcept {
    const auto now_us = steady_us();
    const auto left_us = until_us > now_us ? until_us - now_us : 0;
    const timespec left{static_cast<time_t>(left_us / second_us), static_cast<long>(left_us % second_us) * 1000};
    pollfd rung{bell_.get(), POLLIN, 0};
    if (::ppoll(&rung, 1, &left, nullptr) != 1)
      return false;
    eventfd_t ignored = 0;
    ::eventfd_read(bell_.get(), &ignored);
    return true;
  }

private:
  static constexpr std::uint64_t second_us = 1'000'000;

  base::descriptor bell_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
};

} // namespace cafnode::cluster
