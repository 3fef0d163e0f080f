#include "clients/cpp/wakeup.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace cafnode::strategy {

std::optional<steady::time_point> time_limit::next_look() noexcept {
  const auto now = steady::now();
  if (now < step_end_)
    return step_end_;
  if (steps_left_ <= 0)
    return std::nullopt;
  --steps_left_;
  return step_end_ = now + step;
}

void wakeup::notify_all() {
  for (auto& each : waiting_)
    each.cancel();
}

task<bool> wakeup::until(time_limit& limit, std::function<bool()> holds) {
  if (holds())
    co_return true;
  const auto executor = co_await boost::asio::this_coro::executor;
  const auto timer = waiting_.emplace(waiting_.end(), executor);
  const on_exit leave{[this, timer] { waiting_.erase(timer); }};
  while (const auto next = limit.next_look()) {
    boost::system::error_code notified;
    timer->expires_at(*next);
    co_await timer->async_wait(boost::asio::redirect_error(boost::asio::use_awaitable, notified));
    if (holds())
      co_return true;
  }
  co_return false;
}

task<bool> wakeup::within(steady::duration wait, std::function<bool()> holds) {
  auto limit = time_limit::after(wait);
  co_return co_await until(limit, std::move(holds));
}

void start_task(const boost::asio::any_io_executor& executor, task<void> work) {
  boost::asio::co_spawn(executor, std::move(work), [](const std::exception_ptr& thrown) {
    if (thrown)
      std::rethrow_exception(thrown);
  });
}

} // namespace cafnode::strategy
