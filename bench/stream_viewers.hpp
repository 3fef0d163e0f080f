#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::bench {

/// Clients of a node's /api/v1/stream, on one thread of their own.
class stream_viewers {
public:
  /// A node's control port, and a token that may read there.
  struct login {
    std::uint16_t port = 0;
    std::string token;
  };

  struct plan {
    login at;
    std::size_t reading = 1;
    std::size_t never_reading = 0;
    std::vector<std::string> views{};                   // that each subscribes to, beside the dashboard
    std::function<void(std::string_view)> on_message{}; // on their thread; may be empty
  };

  /// Returns once all are open. Throws std::runtime_error if they are not within ten seconds.
  explicit stream_viewers(plan wanted);
  ~stream_viewers();
  stream_viewers(const stream_viewers&) = delete;
  stream_viewers& operator=(const stream_viewers&) = delete;

  /// The fewest messages that a reading viewer has got; 0 if one was closed.
  [[nodiscard]] std::size_t least_messages() const;

private:
  struct machinery;

  std::unique_ptr<machinery> machinery_;
};

} // namespace cafnode::bench
