#pragma once

#include "actors/egress/ban_table.hpp"
#include "actors/egress/route.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>

namespace cafnode::egress {

/// The proxies of one group for one exchange, ranked. Pure.
class route_set {
public:
  /// Told when a route's state has changed.
  using state_observer = std::function<void(const route& changed, proxy_state before)>;

  /// `bans` outlives it.
  route_set(const ban_table& bans, state_observer observer) : bans_{bans}, observer_{std::move(observer)} {}

  route_set(const route_set&) = delete;
  route_set& operator=(const route_set&) = delete;
  ~route_set();

  /// Those that are not among `routes` any more count as removed.
  void use(egress::demand wanted, std::map<std::string, route_ptr> routes, base::time_point now);

  /// After anything has happened to one route.
  void rank(route& one, base::time_point now);

  /// Compares latencies, and follows budgets and bans as time passes.
  void rank_all(base::time_point now);

  /// The best that has a place and may carry this login, no worse than `worst`, and not `except`; null: none.
  /// A working proxy with dials, weight and sockets left goes before one that has spent them.
  [[nodiscard]] route_ptr choose(const way_request& request, tier worst, const route* except,
                                 base::time_point now) const;

  /// Whether `one` has a place and may carry this login.
  [[nodiscard]] bool fits(const route& one, const way_request& request, base::time_point now) const;

  /// Whether a proxy other than `except` works.
  [[nodiscard]] bool has_ready(const route* except = nullptr) const { return best_ready(except) != nullptr; }

  /// Null: none works.
  [[nodiscard]] const route* best_ready(const route* except = nullptr) const;

  /// Why no proxy works, or why none takes this request; a sentence for a person.
  [[nodiscard]] std::string why_none(const way_request& request) const;

  /// First checks end in any order, and a session stays where it begins: for a moment it waits for the others.
  [[nodiscard]] bool is_settling(std::string_view login, base::time_point now) const;

  /// The first check with this login, or without one, has begun.
  void began_checks(const std::string& login, base::time_point now);

  [[nodiscard]] const egress::demand& demand() const noexcept { return demand_; }

  [[nodiscard]] const std::map<std::string, route_ptr>& routes() const noexcept { return routes_; }

  std::uint64_t rotations = 0;
  base::time_point rotate_from{}; // one connection at a time

private:
  using place = std::tuple<tier, std::int64_t, std::string_view>;

  [[nodiscard]] proxy_state state_of(const route& one, base::time_point now) const;

  const ban_table& bans_;
  state_observer observer_;
  egress::demand demand_;
  std::map<std::string, route_ptr> routes_; // by id
  std::map<place, route_ptr> ranking_;
  std::map<const route*, place> places_;
  std::map<std::string, base::time_point, std::less<>> settled_by_; // by login
};

} // namespace cafnode::egress
