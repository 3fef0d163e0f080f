#pragma once

#include "runtime/base/time.hpp"
#include "runtime/net/ws_session.hpp"

#include <cstdint>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>

namespace cafnode::gateway {

inline constexpr std::string_view no_room_for_list =
    "other clients are still reading long lists: ask again in a second";

/// Holds what waits to be written to all sockets of a gateway within one bound, by dropping those that do not read.
/// Of the gateway's thread.
class backlog_table {
public:
  static constexpr std::size_t bytes_max = std::size_t{48} << 20U;
  static constexpr std::size_t large_from = std::size_t{1} << 20U;       // only lists of instruments are so long
  static constexpr std::size_t large_bytes_max = std::size_t{32} << 20U; // of `bytes_max`
  static constexpr std::size_t piled_allowed = std::size_t{32} << 10U;   // feeds alone never queue that much
  static constexpr std::chrono::seconds stalled_after{2};                // without a whole message taken

  /// `clock` outlives this.
  explicit backlog_table(const base::clock_source& clock) : clock_{clock} {}

  /// Beyond `bytes_max` it drops sockets: stalled ones first, then those that have piled up most behind their first
  /// message, then those that have taken nothing for longest.
  void send(const std::shared_ptr<net::ws_session>& to, std::string text);

  /// Whether a response of that size should be sent, and not refused. Many readers that ask for a long list at once
  /// cannot be told from hung ones yet, so only stalled sockets are dropped for it.
  [[nodiscard]] bool admits(std::size_t size);

  /// Notes what the sockets have taken. Every few milliseconds.
  void recount();

  /// At most so many wait.
  [[nodiscard]] std::size_t bytes() const noexcept { return bytes_; }

  [[nodiscard]] std::uint64_t dropped() const noexcept { return dropped_; }

private:
  struct backlog {
    const net::ws_session* address = nullptr;
    std::weak_ptr<net::ws_session> session{};
    base::time_point moved_at{};
    std::size_t bytes = 0;
    std::size_t first = 0;   // of those: the message that began the backlog, unless it is large
    std::size_t large = 0;   // likewise: large messages
    bool is_dropped = false; // its session may outlive that for a moment
  };

  void note(backlog& row, std::size_t queued, base::time_point now);
  void drop(backlog& row);

  const base::clock_source& clock_;
  std::list<backlog> rows_; // only of sockets that have a backlog, the oldest first
  std::unordered_map<const net::ws_session*, backlog*> index_;
  std::size_t bytes_ = 0;
  std::uint64_t dropped_ = 0;
};

} // namespace cafnode::gateway
