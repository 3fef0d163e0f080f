#pragma once

#include "actors/egress/way_request.hpp"
#include "runtime/base/time.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::egress {

/// What an exchange counts against. An account's budget is session::rate_budget; shares and bans know a budget by its
/// id alone, so they serve any scope.
enum class budget_scope : std::uint8_t { account, address };

/// The same on every node and in every release. 48 bits, so that 2,000 fit into one value of the log.
using budget_id = std::uint64_t;

[[nodiscard]] budget_id budget_of(budget_scope scope, std::string_view exchange_host, std::string_view name) noexcept;

/// What all nodes together may use of one address. Requests are in thousandths.
struct address_limits {
  std::uint32_t sockets = 0;
  std::int64_t burst_milli = 0;
  std::int64_t per_second_milli = 0;
};

/// One node's part of them.
struct share {
  std::uint32_t sockets = 0;
  std::uint32_t permille = 0; // of the requests

  friend bool operator==(const share&, const share&) = default;
};

/// Dials that wait for an address's requests go in this order.
enum class dial_rank : std::uint8_t { orders, other, check };

/// A dial, as it asks for its turn at an address.
struct dial_request {
  std::uint64_t hold = 0; // 0: it is not in the queue, and would be the last of its rank
  dial_rank rank = dial_rank::check;
  egress::purpose purpose = purpose::other;
  std::int64_t requests = 1;
};

/// A login has a deadline, so its dial waits until the requests that follow it are there, too.
inline constexpr std::int64_t requests_of_login = 3;

/// This node's use of one outgoing address at one exchange. A connection holds a place for as long as it has the proxy;
/// a socket counts from its dial until the exchange has surely seen it close. Pure.
class address_budget {
public:
  /// Has no requests at `empty_at`: what an earlier process has spent is not known.
  address_budget(address_limits limits, share part, base::time_point empty_at) noexcept;

  void use(address_limits limits, share part, base::time_point now) noexcept;

  /// Takes one request and gives zero, or how long to wait for it. A quarter of the burst is kept for orders.
  [[nodiscard]] base::duration take_request(purpose use, base::time_point now) noexcept;

  /// Whether the budget has the requests of this dial, beyond those of the dials that wait ahead of it.
  [[nodiscard]] bool has_turn(const dial_request& dial, base::time_point now) const noexcept;

  /// Keeps the dial's place in the queue, one for each hold, until `leave_queue`. A dial that has not asked for 200 ms
  /// waits for something else, and holds nobody up.
  void wait_in_queue(const dial_request& dial, base::time_point now);
  void leave_queue(std::uint64_t hold);

  void add_place() noexcept { ++places_; }

  void remove_place() noexcept { --places_; }

  /// Places that are free; below zero after the share was lowered.
  [[nodiscard]] std::int64_t room(base::time_point now) const noexcept;

  /// Whether side sockets have left too few for one more session and its first HTTP request.
  [[nodiscard]] bool is_crowded(base::time_point now) const noexcept { return side_ > 0 && room(now) < side_ + 2; }

  /// A side socket has no place of its own, and takes none that a connection needs.
  [[nodiscard]] bool has_socket(bool is_side, base::time_point now) const noexcept;
  void open_socket(bool is_side) noexcept;

  /// `may_stay_open`: the exchange may not have heard of it.
  void close_socket(bool is_side, bool may_stay_open, base::time_point now);

  /// Somebody found no room: the node asks the others for one more socket for a while.
  void ask_for_more(base::time_point now) noexcept;

  [[nodiscard]] std::uint32_t sockets(base::time_point now) const noexcept;
  [[nodiscard]] std::uint32_t wanted(base::time_point now) const noexcept;
  [[nodiscard]] std::uint32_t requests_used_permille(base::time_point now) const noexcept;

  /// Of places or of requests, whichever is more.
  [[nodiscard]] std::uint32_t used_permille(base::time_point now) const noexcept;

  [[nodiscard]] std::uint32_t places() const noexcept { return places_; }

  [[nodiscard]] const address_limits& limits() const noexcept { return limits_; }

  [[nodiscard]] const share& part() const noexcept { return part_; }

private:
  struct closing {
    base::time_point until;
    bool is_long = false;
  };

  struct queued_dial {
    dial_request dial;
    base::time_point asked_at;
  };

  [[nodiscard]] std::int64_t burst_nano() const noexcept;
  [[nodiscard]] std::int64_t nano_needed(std::int64_t requests, purpose use) const noexcept;
  [[nodiscard]] std::int64_t nano_at(base::time_point now) const noexcept;

  address_limits limits_;
  share part_;
  std::int64_t nano_ = 0; // billionths of a request
  base::time_point at_;
  std::uint32_t places_ = 0;
  std::uint32_t open_ = 0;
  std::uint32_t side_ = 0;       // of those
  std::vector<closing> closing_; // they count as sockets, so the share bounds them
  base::time_point asks_until_{};
  std::vector<queued_dial> queue_; // by arrival
};

} // namespace cafnode::egress
