#pragma once

#include "clients/cpp/task.hpp"

#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <functional>
#include <list>

namespace cafnode::strategy {

using steady = std::chrono::steady_clock;

/// When a wait ends.
class time_limit {
public:
  [[nodiscard]] static time_limit at(steady::time_point deadline) noexcept { return {deadline, 0}; }

  [[nodiscard]] static time_limit after(steady::duration wait) noexcept { return at(steady::now() + wait); }

  /// Blames a node only for the time in which this process could have heard it: a handler that blocks the event loop
  /// uses up one step, however long it takes.
  [[nodiscard]] static time_limit patient(steady::duration wait) noexcept {
    return {steady::now() + step, wait / step - 1};
  }

  /// When to look again; none: the time is over.
  [[nodiscard]] std::optional<steady::time_point> next_look() noexcept;

private:
  static constexpr std::chrono::milliseconds step{100};

  time_limit(steady::time_point step_end, std::int64_t steps_left) : step_end_{step_end}, steps_left_{steps_left} {}

  steady::time_point step_end_;
  std::int64_t steps_left_;
};

/// A condition variable for the coroutines of one thread. It outlives those that wait.
class wakeup {
public:
  void notify_all();

  /// False: the time is over, and the condition does not hold.
  [[nodiscard]] task<bool> until(time_limit& limit, std::function<bool()> holds);
  [[nodiscard]] task<bool> within(steady::duration wait, std::function<bool()> holds);

private:
  std::list<boost::asio::steady_timer> waiting_;
};

/// Calls a function when its scope is left, also when a coroutine is cancelled.
template<class Function>
class on_exit {
public:
  explicit on_exit(Function action) : action_{std::move(action)} {}

  on_exit(const on_exit&) = delete;
  on_exit& operator=(const on_exit&) = delete;

  ~on_exit() { action_(); }

private:
  Function action_;
};

/// Runs `work` beside the caller. An exception leaves the event loop's `run`.
void start_task(const boost::asio::any_io_executor& executor, task<void> work);

} // namespace cafnode::strategy
