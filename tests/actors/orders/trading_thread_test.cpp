#include "actors/orders/trading_thread.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <future>
#include <semaphore>
#include <stdexcept>
#include <thread>
#include <vector>

namespace cafnode::orders {

namespace {

/// Runs posted work until it is destroyed. With `is_deaf` it does so only as it ends.
class bound_thread {
public:
  explicit bound_thread(bool is_deaf = false) {
    std::promise<void> bound;
    auto is_bound = bound.get_future();
    thread_ = std::jthread{[this, is_deaf, bound = std::move(bound)]() mutable {
      bind_trading_thread([this] { wakes_.release(); });
      bound.set_value();
      for (wakes_.acquire(); !is_ending_; wakes_.acquire())
        if (!is_deaf)
          run_posted_work();
    }};
    is_bound.wait();
  }

  bound_thread(const bound_thread&) = delete;
  bound_thread& operator=(const bound_thread&) = delete;

  ~bound_thread() {
    is_ending_ = true;
    wakes_.release();
  }

  [[nodiscard]] std::thread::id id() const { return thread_.get_id(); }

private:
  std::counting_semaphore<> wakes_{0};
  std::atomic<bool> is_ending_ = false;
  std::jthread thread_;
};

} // namespace

TEST_CASE("other threads' work runs on the trading thread, in the order of their calls") {
  const bound_thread trading;
  CHECK_FALSE(is_trading_thread());
  std::vector<int> order;
  for (int number = 0; number < 3; ++number)
    post_to_trading_thread([&order, number] { order.push_back(number); });
  CHECK(on_trading_thread([&order] { return order; }) == std::vector{0, 1, 2});
  const auto nested = [] { return on_trading_thread([] { return std::this_thread::get_id(); }); };
  CHECK(on_trading_thread(nested) == trading.id());
  CHECK_THROWS_AS(on_trading_thread([] { throw std::range_error{"of the work"}; }), std::range_error);
}

TEST_CASE("the trading thread does what waits before it ends, and then each caller does its own work") {
  bool is_done = false;
  {
    const bound_thread trading{true};
    post_to_trading_thread([&is_done] { is_done = true; });
  }
  CHECK(is_done);
  CHECK(on_trading_thread([] { return std::this_thread::get_id(); }) == std::this_thread::get_id());
}

} // namespace cafnode::orders
