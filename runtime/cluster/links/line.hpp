#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

namespace cafnode::cluster {

/// One end of a connection between two nodes that know who the other one is: carries bytes both ways, in order. It is
/// cut when it goes. Any thread.
class line {
public:
  /// A reader that is further behind has lost the line.
  static constexpr std::size_t waiting_max = std::size_t{16} << 20U;

  /// Called on the line's own thread, never within a call to the line.
  struct calls {
    std::function<void(std::string_view bytes)> on_bytes;
    std::function<void()> on_end; // once, whoever ended it
  };

  line() = default;
  line(const line&) = delete;
  line& operator=(const line&) = delete;
  virtual ~line() = default;

  /// Once, before anything is written.
  virtual void start(calls wanted) = 0;

  /// Never waits. Once the line has ended it does nothing.
  virtual void write(std::string_view bytes) = 0;

  /// Ends it at once: nothing is heard of it any more but its end, not even what has come already.
  virtual void cut() noexcept = 0;
};

} // namespace cafnode::cluster
