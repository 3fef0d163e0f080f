#pragma once

#include "actors/egress/way_request.hpp"
#include "runtime/net/ws_link.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::egress {

class board;
class egress_state;

/// What a link needs of the thread that it runs on.
struct link_tools {
  std::function<std::unique_ptr<net::ws_link>(net::dial_options, net::link_limits, net::ws_link_handler&)> make_link;
  /// Calls once after the time, on that thread; never from inside this call.
  std::function<void(base::duration, std::function<void()>)> after;
};

/// A connection's hold on one proxy, with room for one socket reserved at its address. All sockets and requests of the
/// connection go through it. Of the connection's thread; its links keep it alive.
class way : public std::enable_shared_from_this<way> {
public:
  /// For a hold that `state` has just given; under the board's lock.
  [[nodiscard]] static std::shared_ptr<way> of(std::shared_ptr<board> owner, const egress_state& state,
                                               std::uint64_t number);

  way(std::shared_ptr<board> owner, std::uint64_t number, std::string proxy_id, std::string group,
      std::shared_ptr<const net::proxy_options> proxy);
  way(const way&) = delete;
  way& operator=(const way&) = delete;
  ~way();

  [[nodiscard]] const std::string& proxy_id() const noexcept { return proxy_id_; }

  [[nodiscard]] const std::string& group() const noexcept { return group_; }

  [[nodiscard]] const std::shared_ptr<const net::proxy_options>& proxy() const noexcept { return proxy_; }

  /// None: the address has the requests for a dial now. Otherwise it keeps its place in the address's queue, as long as
  /// it asks again in time.
  [[nodiscard]] std::optional<no_way> ask_turn();

  /// Whether it would still be given: its proxy works, and its address is within this node's share.
  [[nodiscard]] bool is_worth_waiting_for() const;

  /// Counts a socket for HTTP requests at the address until the result is dropped. Null: there is no room for it.
  [[nodiscard]] std::shared_ptr<void> reserve_socket();

  /// The proxy to change to, if this connection should change now and there is one; else null. Ask once or twice a
  /// second. Release the old way once the new one works, or the new one if it does not; the next advice then waits.
  /// `needs_queries`: it is not live yet, or has an order in doubt.
  [[nodiscard]] std::shared_ptr<way> successor(bool needs_queries = false);

  /// Whether the connection has a successor, and stays for orders that the move would cancel. A drain shows that.
  void set_waits_for_orders(bool waits);

  /// Whether this connection without orders is to close; see hold_table::must_yield.
  [[nodiscard]] bool must_yield();

  /// The connection now runs on this way, which `successor` gave.
  void took_over();

  /// A round trip to the exchange took so long.
  void measured(base::duration round_trip);

  /// The connection fell silent, which its link cannot know. The far side may stay open for a while.
  void fell_silent(std::string why);

  /// The exchange refused this session's login. It gets a way again once a check with its key has passed.
  void login_refused(const std::string& why);

  /// Whether its proxy is ejected, so that the connection is about to be lost anyway.
  [[nodiscard]] bool is_failing() const;

  /// The exchange said that a session without a login has sent too much: the address is banned for a while.
  void over_rate(std::chrono::milliseconds retry_after);

private:
  friend class address_guard;

  std::shared_ptr<board> board_;
  std::uint64_t number_;
  std::string proxy_id_;
  std::string group_;
  std::shared_ptr<const net::proxy_options> proxy_;
};

} // namespace cafnode::egress
