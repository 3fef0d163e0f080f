#pragma once

#include "actors/venues/event.hpp"
#include "runtime/base/time.hpp"

#include <algorithm>
#include <map>
#include <memory>

namespace cafnode::session {

/// Lets one connection ask for the open orders in the place of all that log in with its key, where that list is dear.
class open_order_poll {
public:
  using key = const void*; // names a login
  using listing = std::shared_ptr<const venues::orders_listed>;

  /// A little less than the time between two looks of a gate.
  static constexpr std::chrono::milliseconds every{4500};

  /// True: it is this caller's turn to ask, `pause` after the last one's.
  [[nodiscard]] bool take_turn(key login, base::time_point now, std::chrono::milliseconds pause = every) {
    std::erase_if(polls_, [now, pause](const auto& each) { return now - each.second.asked > 4 * pause; });
    const auto [poll, is_new] = polls_.try_emplace(login);
    if (!is_new && now - poll->second.asked < pause)
      return false;
    poll->second.asked = now;
    return true;
  }

  /// So many lists that operators ask for may leave at once.
  static constexpr int asked_burst = 8;

  /// When a list that an operator asks of `connection` may leave: after the burst, one of the account's in each
  /// `pause`. A connection that waits already keeps its time.
  [[nodiscard]] base::time_point asked_turn(key connection, base::time_point now, std::chrono::milliseconds pause) {
    std::erase_if(asked_, [now](const auto& each) { return each.second <= now; });
    const auto [turn, is_new] = asked_.try_emplace(connection);
    if (is_new) {
      asked_paid_at_ = std::max(asked_paid_at_, now) + pause;
      turn->second = std::max(now, asked_paid_at_ - asked_burst * pause);
    }
    return turn->second;
  }

  void publish(key login, listing answer) {
    if (const auto poll = polls_.find(login); poll != polls_.end())
      poll->second.latest = std::move(answer);
  }

  /// Null: there is none that was asked for after that time, by the exchange's clock.
  [[nodiscard]] listing newer_than(key login, std::int64_t exchange_ms) const {
    const auto poll = polls_.find(login);
    const auto latest = poll != polls_.end() ? poll->second.latest : nullptr;
    return latest && latest->exchange_ms > exchange_ms ? latest : nullptr;
  }

private:
  struct state {
    base::time_point asked{};
    listing latest;
  };

  std::map<key, state> polls_;            // of the keys that have asked lately
  std::map<key, base::time_point> asked_; // the connections that wait for their turn
  base::time_point asked_paid_at_{};      // when the whole burst is there again
};

} // namespace cafnode::session
