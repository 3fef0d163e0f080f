#pragma once

#include "actors/venues/bybit/connection.hpp"
#include "actors/venues/rest/request_queue.hpp"

#include <functional>
#include <map>
#include <optional>

namespace cafnode::bybit {

/// The outcome of one REST request.
struct rest_outcome {
  std::optional<venues::request_failed> failure{}; // its `request` is 0
  reader* result = nullptr;                        // without a failure: stands before the result
  std::int64_t exchange_ms = 0;
  limit_status limits{};
};

/// Bybit's REST API: signs requests, keeps to the limits that the answers tell, and turns every way of failing into a
/// `request_failed`. A ban ends the connection, until `survive_bans`.
class rest_client {
public:
  /// A query that was refused for its time or for the rate is sent so often at most.
  static constexpr int tries_max = 3;

  /// Called once, never from inside `ask`, and not after the connection's end.
  using handler = std::function<void(const rest_outcome&)>;

  explicit rest_client(connection& link) : link_{link}, queue_{link.config().pending_max} {}

  [[nodiscard]] connection& link() const noexcept { return link_; }

  [[nodiscard]] bool has_room(bool is_urgent) const noexcept { return queue_.has_room(is_urgent); }

  void ask(venues::rest::call what, handler done, int tries = 1);

  /// From now on a ban fails the request alone: cancels can still leave on the trade lane. It is the outbox that keeps
  /// further requests from the banned address.
  void survive_bans() noexcept { survives_ban_ = true; }

  /// Learns the exchange's time anew, unless that is under way.
  void refresh_time();

  /// The failure for a result that the reader could not read; tells the fault.
  [[nodiscard]] venues::request_failed unreadable(std::string_view path, reader& in);

  void answered(const venues::http_answer& answer);
  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const { return queue_.next_due(); }

  /// Requests so far, and those of them that have their outcome.
  [[nodiscard]] std::int64_t asked() const noexcept { return asked_; }

  [[nodiscard]] std::int64_t settled() const noexcept { return asked_ - static_cast<std::int64_t>(queue_.size()); }

private:
  using entry = venues::rest::request_queue::entry;

  struct waiter {
    handler done;
    int tries = 1;
  };

  void send();
  [[nodiscard]] rest_outcome outcome_of(const entry& request, const venues::http_answer& answer);
  void finish(entry request, const rest_outcome& outcome);

  connection& link_;
  venues::rest::request_queue queue_;
  std::map<venues::request_id, waiter> waiters_;
  std::int64_t asked_ = 0;
  bool refreshes_time_ = false;
  bool survives_ban_ = false;
};

/// The request for the exchange's time.
[[nodiscard]] venues::rest::call time_call();

} // namespace cafnode::bybit
