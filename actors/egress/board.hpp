#pragma once

#include "actors/egress/refusal_table.hpp"
#include "actors/egress/views.hpp"
#include "actors/egress/way_request.hpp"
#include "runtime/base/result.hpp"

#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::egress {

class egress_state;
class way;

/// The proxies of a node: connections take their ways here, and operators read and steer them. It outlives the
/// processes that check the proxies, so their crash costs no connection. Any thread; kept in a shared pointer.
class board : public std::enable_shared_from_this<board> {
public:
  /// How many proxies or connections a command concerns; or why it was refused.
  struct refusal {
    bool is_unknown = false; // there is no such proxy or group
    std::string text;
  };

  using outcome = base::result<std::size_t, refusal>;

  /// `clock` outlives it.
  board(const base::clock_source& clock, std::string node);
  ~board();

  // -- connections ----------------------------------------------------------------------------------------------------

  /// The group that a connection uses now, given the `egress` keys of its exchange and its own; empty: it dials
  /// directly. It may change at any time.
  [[nodiscard]] std::string group_of(std::string_view of_exchange, std::string_view of_connection = {}) const;

  /// Without a way, nothing may be dialed.
  [[nodiscard]] base::result<std::shared_ptr<way>, no_way> acquire(const way_request& request);

  // -- refused logins: see refusal_table. Changes go to the disk and the log ------------------------------------------

  void add_refusal(const login_id& login, bool is_of_key, base::duration wait);
  void lift_refusals_of_key(std::uint64_t key);
  void lift_refusal(std::string_view connection);

  /// False: no login waits, and there is nothing to lift.
  [[nodiscard]] bool has_refusals() const;

  [[nodiscard]] base::duration refusal_left(const login_id& login) const;

  /// Whether the cluster's log may still lack the refusal of this connection, or its lift.
  [[nodiscard]] bool is_refusal_unshared(std::string_view connection) const;

  // -- operators. A target is a proxy's id or a group's name; empty: all ----------------------------------------------

  /// Empty lists: the node has no proxies.
  [[nodiscard]] egress_view view() const;

  /// Has them checked now, with every key; see route_view::is_check_due. A banned address is not dialed.
  [[nodiscard]] outcome check(std::string_view target);

  /// Market data connections there change their proxy now, where another can take them.
  [[nodiscard]] outcome rotate(std::string_view target);

  /// Connections leave one proxy where they can, on every node, until `is_drained` is false again. It outlasts
  /// restarts. Refused without `by_force` if no other proxy of its group is ready.
  [[nodiscard]] outcome drain(std::string_view id, bool is_drained, bool by_force);

  /// Ends the bans that exchanges have imposed by their own rules, on every node; one connection then tries first. The
  /// target is an exchange or a proxy. Gives how many there were.
  [[nodiscard]] std::size_t lift(std::string_view target);

  // -- pools ----------------------------------------------------------------------------------------------------------

  /// Of any node of the cluster, for the connection entry of that name; none: it uses no proxies for it.
  [[nodiscard]] std::optional<node_standing> standing(std::string_view node, std::string_view entry) const;

  /// To that exchange through the best working proxy of the group; none: none works.
  [[nodiscard]] std::optional<std::chrono::microseconds> round_trip(const std::string& group,
                                                                    const std::string& exchange) const;

  /// For this folder's own classes: gives what `how` makes of the state and the time, under the lock.
  template<class How>
  auto with(How how) const {
    const std::lock_guard guard{mutex_};
    return how(*state_, clock_.now());
  }

private:
  const base::clock_source& clock_;
  mutable std::mutex mutex_;
  std::unique_ptr<egress_state> state_;
};

} // namespace cafnode::egress
