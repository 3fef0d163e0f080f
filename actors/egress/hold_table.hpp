#pragma once

#include "actors/egress/route_table.hpp"
#include "runtime/base/result.hpp"
#include "runtime/net/ws_link.hpp"

#include <map>
#include <optional>
#include <string>

namespace cafnode::egress {

/// What stands behind one way.
struct hold {
  route_ptr on;
  way_request request;
  bool is_check = false; // it has no place, and its socket is a side socket
  base::time_point since{};
  base::time_point advice_from{};
  base::time_point asked_until{};        // an operator wants it rotated
  std::string why{};                     // of a successor
  base::time_point held_back_at{};       // until then a request of it had to wait
  base::time_point lacks_weight_until{}; // a request of it was refused for the weight of its address
  bool has_main_socket = false;
  bool is_silent = false;
  bool waits_for_orders = false; // it would have left, but for orders that a move cancels
  bool is_overdue = false;       // it has had to wait so
};

/// A socket that may be dialed now, or how long to wait for it.
struct socket_grant {
  base::duration wait{};
  bool is_side = false;
  std::string_view hindrance{};
  bool is_hopeless = false; // the address is banned
};

/// Which connection has which proxy, what it spends there, and what it finds. Pure.
class hold_table {
public:
  using number = std::uint64_t;

  /// All outlive it.
  hold_table(route_table& routes, ban_table& bans, event_queue& events, std::string node)
      : routes_{routes}, bans_{bans}, events_{events}, node_{std::move(node)} {}

  /// A connection gets the proxy that it had, unless that has failed, is slow, has spent its share or is to be left.
  [[nodiscard]] base::result<number, no_way> acquire(const way_request& request, base::time_point now);
  [[nodiscard]] number begin_check(route_ptr on, purpose use, base::time_point now);
  [[nodiscard]] std::optional<number> successor(number of, base::time_point now, bool needs_queries = false);
  void took_over(number which, base::time_point now);

  void set_waits_for_orders(number which, bool waits);

  void set_lacks_weight(number which, base::time_point until) { holds_.at(which).lacks_weight_until = until; }

  /// Whether this connection is to close: market data if a session with orders finds no place, and a pool's probe if
  /// its proxy is to be left while it may take no other.
  [[nodiscard]] bool must_yield(number which, base::time_point now);

  void release(number which, base::time_point now);

  /// None: the address has the requests for this connection's dial. Otherwise the dial waits in the address's queue.
  [[nodiscard]] std::optional<no_way> ask_turn(number which, base::time_point now);

  /// Takes a socket and a request if the wait is zero.
  [[nodiscard]] socket_grant open_socket(number which, base::time_point now);

  /// `how` is null when its owner dropped it.
  void close_socket(number which, bool is_side, bool was_open, const net::close_info* how, base::moment now);

  /// Zero: taken.
  [[nodiscard]] base::duration take_request(number which, base::time_point now);

  void passed(number which, base::duration round_trip, base::time_point now);
  void fell_silent(number which, std::string why, base::time_point now);
  void banned(number which, std::uint16_t status, base::duration retry_after, base::moment now);

  /// This hold has met the running ban of its address. Its connection takes no other one meanwhile.
  void met_ban(number which, base::time_point now);

  /// Gives how many market data connections are asked to leave these routes.
  std::size_t ask_to_rotate(const std::vector<route_ptr>& from, base::time_point now);

  /// Notes who has to wait for a ban that another node has heard, and forgets connections that are gone.
  void tick(base::time_point now);

  /// Connections that have lately asked in vain.
  [[nodiscard]] std::uint32_t waiting(const route_table::set_key& at, base::time_point now) const;

  [[nodiscard]] const std::map<number, hold>& all() const noexcept { return holds_; }

private:
  /// Of one connection, across its processes.
  struct memory {
    route_table::set_key set;
    std::string name; // in bans
    std::weak_ptr<route> last{};
    std::string last_id{};
    budget_id last_budget = 0;
    std::uint32_t holds = 0;
    base::time_point seen{};
    std::optional<base::time_point> waits_since{};
  };

  [[nodiscard]] memory& memory_of(const way_request& request, base::time_point now);
  [[nodiscard]] std::string ban_to_wait_for(const memory& known, base::time_point now) const;
  /// Sessions with orders that wait for this set, less its free places; none: none waits.
  [[nodiscard]] std::optional<std::int64_t> shortage_of(const route_set& set, base::time_point now);
  [[nodiscard]] bool waits_for_ban(const hold& held, base::time_point now) const;
  [[nodiscard]] number add(hold made, base::time_point now);
  void remember(memory& known, const hold& held, const std::string& why);
  void pin_banned(base::time_point now);

  route_table& routes_;
  ban_table& bans_;
  event_queue& events_;
  std::string node_;
  number last_number_ = 0;
  std::map<number, hold> holds_;
  std::map<std::string, memory> memories_;                                         // by connection
  std::map<std::string, std::pair<way_request, base::time_point>> waiting_orders_; // likewise, with when it asked
  std::uint64_t bans_seen_ = 0;
  base::time_point forgets_at_{};
};

} // namespace cafnode::egress
