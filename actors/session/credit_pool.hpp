#pragma once

#include "runtime/base/time.hpp"
#include "runtime/base/token_bucket.hpp"

#include <chrono>
#include <cstdint>
#include <deque>

namespace cafnode::session {

/// One pool of an account's credits, counted so that the exchange's own bucket (the same size and refill, or larger) is
/// never overdrawn, however long requests take on their way to it.
///
/// The exchange charges a request when it arrives, not when it is sent. A stalled network can hold back many and
/// deliver them at once, so what has no answer yet keeps its place: what is there and what is unanswered are never more
/// than the pool. Until an answer comes, time gives back only what fits beside it. Requests that were lost with their
/// connection keep their place for `lost_after`, as they may still lie in a socket's buffer or on their way.
///
/// Starts empty: what the process before this one has spent, nobody knows, unless `refill_for` says it. Pure; time is
/// an argument and must not run backwards.
class credit_pool {
public:
  /// How long a request may still arrive after its connection was given up here. For orders, which an exchange gets
  /// to late at the cost of the connection: longer than a network was seen to hold them back and then release them.
  static constexpr std::chrono::seconds lost_after_default{5};
  static constexpr std::chrono::seconds lost_after_orders{30};

  /// Lost requests never hold the last `never_held` credits. Whoever takes these risks that the lost ones still arrive.
  credit_pool(base::token_bucket_config config, base::time_point now, base::duration lost_after = lost_after_default,
              std::int64_t never_held = 0);

  /// Another size and refill from now on. What is there and does not fit any more is gone.
  void resize(base::token_bucket_config config, base::time_point now, std::int64_t pace_permille = 1000);

  /// It is full after this if nobody takes any: what an earlier process has left. Never longer than from nothing.
  void refill_for(base::duration left, base::time_point now);

  /// The shortest time after which it can be full; zero when it is.
  [[nodiscard]] base::duration refills_for(base::time_point now);

  /// Takes `cost` credits (0 or more) if they are there above `reserve`; they are unanswered from then on.
  bool take(std::int64_t cost, base::time_point now, std::int64_t reserve = 0);

  /// Takes `cost` whatever is there, down to minus the pool's size: for what must never wait.
  void force(std::int64_t cost, base::time_point now);

  /// Requests of `cost` in all have their answers.
  void answered(std::int64_t cost, base::time_point now);

  /// Requests of `cost` in all were never sent: the credits come back.
  void unsent(std::int64_t cost, base::time_point now);

  /// The connection with unanswered requests of `cost` in all is gone.
  void lost(std::int64_t cost, base::time_point now);

  /// The exchange says that there is nothing left.
  void drain(base::time_point now);

  /// Credits there at `now`; negative after too much was forced.
  [[nodiscard]] std::int64_t available(base::time_point now);

  [[nodiscard]] std::int64_t unanswered() const noexcept { return unanswered_; }

  /// Of those, what was lost with its connection.
  [[nodiscard]] std::int64_t held_by_lost(base::time_point now);

  /// The shortest time after which `cost` above `reserve` can be there if nobody else takes any and every answer comes
  /// at once; zero when they are there now. `duration::max()`: never.
  [[nodiscard]] base::duration wait_for(std::int64_t cost, base::time_point now, std::int64_t reserve = 0);

  [[nodiscard]] const base::token_bucket_config& config() const noexcept { return config_; }

private:
  struct lost_requests {
    base::time_point due;
    std::int64_t cost = 0;
  };

  /// The most that can be there, in millionths.
  [[nodiscard]] std::int64_t ceiling() const noexcept;
  void advance(base::time_point now);
  void refill(base::time_point to);
  void settle(std::int64_t cost);

  base::token_bucket_config config_;
  std::int64_t pace_permille_ = 1000; // of the refill: a share of five a second is no whole number
  base::duration lost_after_;
  std::int64_t micro_ = 0; // millionths of a credit, so that slow refills lose nothing
  std::int64_t unanswered_ = 0;
  std::int64_t lost_total_ = 0; // of those
  std::int64_t never_held_;
  base::time_point at_;
  std::deque<lost_requests> lost_; // by due time; those of 100 ms are one, so their number is bounded
};

} // namespace cafnode::session
