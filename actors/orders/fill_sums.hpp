#pragma once

#include "runtime/base/numeric.hpp"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

/// By instrument; short is negative.
using position_sizes = std::map<std::string, base::numeric, std::less<>>;

/// The sums of the keys, as a snapshot has them.
struct key_positions {
  std::vector<std::pair<std::pair<std::string, std::string>, base::numeric>> rows{}; // by key and instrument; none is 0
};

/// The sums of the requests, as a snapshot has them.
struct request_fills {
  std::vector<std::pair<std::string, base::numeric>> rows{}; // oldest first
};

/// What the fills of one ledger add up to. These are no positions: the position table has those. A snapshot stores the
/// sums, since it forgets old fills. They also show how far a direct pool's
/// home is ahead of the log, and what the exchange's figure is compared with. Pure.
class fill_sums {
public:
  static constexpr std::size_t requests_max = 8'192; // the oldest is forgotten

  /// `key` is empty for an order without one.
  void add(const std::string& key, const std::string& instrument, base::numeric change);

  void add_leg(const std::string& instrument, base::numeric change) { legs_[instrument] += change; }

  /// A request is a protective stop. Its own fills, its partner's and those of the orders that close its rest all use
  /// its amount up.
  void add_to_request(const std::string& request, base::numeric amount);
  [[nodiscard]] base::numeric of_request(std::string_view request) const;
  [[nodiscard]] request_fills saved_requests() const;

  /// False: that instrument was never traded.
  bool expire(const std::string& instrument);

  /// Of all orders, if `key` is empty.
  [[nodiscard]] base::numeric of(std::string_view key, std::string_view instrument) const;

  /// Of all orders. A combination counts under its own name.
  [[nodiscard]] const position_sizes& all() const noexcept { return all_; }

  [[nodiscard]] const std::map<std::string, position_sizes, std::less<>>& by_key() const noexcept { return by_key_; }

  /// What combinations have traded in their legs.
  [[nodiscard]] const position_sizes& legs() const noexcept { return legs_; }

  [[nodiscard]] key_positions saved_keys() const;
  void restore_keys(const key_positions& saved);

  void restore_all(position_sizes saved) { all_ = std::move(saved); }

  void restore_legs(position_sizes saved) { legs_ = std::move(saved); }

private:
  // Bounded by the keys, and by what an exchange lists.
  position_sizes all_;
  std::map<std::string, position_sizes, std::less<>> by_key_;
  position_sizes legs_;
  std::map<std::string, base::numeric, std::less<>> by_request_;
  std::deque<std::string> requests_; // oldest first
};

} // namespace cafnode::orders
