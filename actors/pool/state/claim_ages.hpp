#pragma once

#include "actors/orders/spared_ids.hpp"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

namespace cafnode::pool {

/// Keys in the order of their age, of which the newest `kept` are never offered for eviction. Pure.
class age_queue {
public:
  explicit age_queue(std::size_t kept) : kept_{kept} {}

  void add(std::string key);
  void erase(const std::string& key);
  /// Takes out the oldest key beyond the newest `kept`; none: there is none.
  [[nodiscard]] std::optional<std::string> take_overdue();

  /// A key that was taken out is still needed. It is offered again later, and displaces none of the newest.
  void put_back(std::string key) { overdue_.push_back(std::move(key)); }

  /// Oldest first. Adding them in this order to an empty queue gives the same queue.
  template<class Visit>
  void for_each(Visit visit) const {
    for (const auto* some : {&overdue_, &newest_})
      for (const auto& key : *some)
        visit(key);
  }

private:
  std::size_t kept_;
  std::deque<std::string> overdue_; // empty unless `newest_` is full
  std::deque<std::string> newest_;
};

/// The order in which the pools forget ids, by their keys "POOL/ID". The ids that the cluster gives (parts, hedge
/// orders) are kept apart, so that they displace no id of a user. An id that falls out of the users' queue is spared
/// while it is among the latest `kept` of its strategy key. A checkpoint has all as one list. Pure.
class claim_ages {
public:
  static constexpr std::size_t kept = 50'000;
  static constexpr std::size_t spared_max = 100'000;

  void add(std::string key);

  /// Takes out an id of a user that has to go, now that `added` has come.
  [[nodiscard]] std::optional<std::string> take_overdue_of_user(const std::string& added);

  /// That id is still needed. It is offered again later.
  void put_back_of_user(std::string key);

  /// Takes out an id that has fallen out of the users' queue. False: it has not.
  bool take_spared(const std::string& key);

  [[nodiscard]] age_queue& of_cluster() noexcept { return of_cluster_; }

  template<class Visit>
  void for_each(Visit visit) const {
    spared_.for_each(visit);
    of_users_.for_each(visit);
    of_cluster_.for_each(visit);
  }

private:
  orders::spared_ids<std::string> spared_{kept, spared_max};
  age_queue of_users_{kept};
  age_queue of_cluster_{kept};
};

} // namespace cafnode::pool
