#pragma once

#include "actors/venues/registry.hpp"
#include "apps/ctl/check/assessment.hpp"
#include "apps/ctl/check/blocking_connection.hpp"
#include "apps/ctl/check/order_tracker.hpp"

namespace cafnode::exchange_check {

struct check_settings {
  const conf::exchange_config& exchange;
  const base::clock_source& clock;
  venues::machine_config login; // with its credentials
  std::shared_ptr<const net::proxy_options> proxy;
  std::string instrument;
  std::chrono::milliseconds timeout;                   // of each answer
  std::function<int()> interruptions;                  // the first ends the check, the second its clean-up too
  std::function<void(std::string_view label)> placing; // before the first order with this label leaves
  std::shared_ptr<session::recording::recording_file> recording; // may be null
  std::function<void(const std::string&)> warn{};                // of what a node would raise an alarm about
  bool trades = false;                                           // it opens a position too
};

/// The check's connection with its orders: paces and fences them, and takes them away at the end.
class check_session {
public:
  explicit check_session(check_settings settings);

  /// Drops the connection that there is. Never dials again after a ban or a refusal. A cancel timer is the shortest
  /// that the venue has.
  [[nodiscard]] bool log_in(bool cancel_on_disconnect);

  /// `ask(&venues::machine::list_positions)`: waits for the answer.
  template<class Method, class... Arguments>
  [[nodiscard]] reply ask(Method method, const Arguments&... arguments) {
    return await([&](session::machine_runner& runner) { return runner.call(method, arguments...); });
  }

  [[nodiscard]] reply ask_by_label(const std::string& label);

  /// The open orders, with the stops of the instrument.
  [[nodiscard]] reply list_with_stops();

  /// Lists the open orders, and learns the exchange's clock.
  [[nodiscard]] reply read_clock(clock_sample& sample);

  /// A post-only buy, the last of `orders()`. With `is_late` its deadline has passed.
  reply place(const far_order& order, const std::string& label, bool is_late = false);
  /// The same for any order, which gets its deadline here.
  reply send(venues::order_request request, bool is_late = false);
  [[nodiscard]] reply amend(std::size_t index, const far_order& order);
  reply cancel(std::size_t index);

  /// Empty: the order has ended, or is known to be still open.
  [[nodiscard]] std::string await_end(std::size_t index);

  /// Cancels what is open, and looks for what is in doubt until it is proven absent. What it cannot end stays not over.
  void clean_up();

  [[nodiscard]] bool is_interrupted() const { return settings_.interruptions() > (is_cleaning_ ? 1 : 0); }

  [[nodiscard]] std::chrono::milliseconds lag() const;
  [[nodiscard]] std::int64_t exchange_ms() const;

  [[nodiscard]] const std::vector<tracked_order>& orders() const noexcept { return tracker_.orders(); }

  [[nodiscard]] std::chrono::milliseconds timer_length() const;

  [[nodiscard]] const timer_span& timer_due() const noexcept { return timer_due_; }

  /// The window in which `rate.matching.per_second` is counted.
  [[nodiscard]] std::chrono::milliseconds rate_window() const;

  /// On new orders in that window; 0: the exchange has told none.
  [[nodiscard]] std::int64_t limit_told() const noexcept { return limit_told_; }

  [[nodiscard]] const order_times& times() const noexcept { return times_; }

  [[nodiscard]] blocking_connection& connection() noexcept { return connection_; }

  [[nodiscard]] const check_settings& settings() const noexcept { return settings_; }

private:
  void on_event(const venues::event& happened);
  reply await(const blocking_connection::sender& request);
  reply ask_timed(const std::function<reply()>& request, clock_sample& sample);
  void pace(bool is_stop = false);
  reply look_up(std::size_t index);
  [[nodiscard]] std::chrono::milliseconds overdue(const tracked_order& order) const;
  void settle(std::size_t index);

  check_settings settings_;
  order_tracker tracker_;
  blocking_connection connection_;
  base::time_point next_order_at_{};
  std::int64_t offset_ms_ = 0;
  std::int64_t limit_told_ = 0;
  timer_span timer_due_;
  order_times times_;
  std::optional<base::time_point> unanswered_since_; // of the latest order request
  std::optional<base::time_point> unreported_since_; // of the oldest that the stream has not followed
  bool is_cleaning_ = false;
};

} // namespace cafnode::exchange_check
