#include "bench/exit_strategy.hpp"

#include "bench/contest.hpp"
#include "bench/venue_cluster.hpp"
#include "chaos/judge/exchange_story.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <fmt/format.h>

namespace cafnode::bench {

namespace {

constexpr std::int64_t cancelled_price = 50'000; // all three lie far below the market
constexpr std::int64_t quoted_price = 50'100;
constexpr std::int64_t new_order_price = 51'000;
constexpr std::chrono::milliseconds quote_pause{400}; // within the lowest rate of an account
constexpr std::chrono::milliseconds new_order_pause{200};
constexpr int new_orders_max = 75;

} // namespace

strategy::new_order exit_strategy::bid(std::int64_t price) const {
  return {market_.instrument, strategy::order_side::buy, market_.amount, base::numeric::whole(price)};
}

strategy::task<void> exit_strategy::pause(std::chrono::milliseconds lasts) {
  boost::asio::steady_timer timer{executor_, lasts};
  co_await timer.async_wait(boost::asio::use_awaitable);
}

strategy::task<void> exit_strategy::place_or_fail(strategy::new_order order) {
  const auto placed = co_await client_.place(std::move(order));
  require(placed.has_value(), placed ? "" : "a strategy's order fails: " + placed.fault().message());
  co_await pause(quote_pause);
}

strategy::task<void> exit_strategy::prepare() {
  const auto connected = co_await client_.connect();
  require(connected.has_value(), connected ? "" : "a strategy cannot log in: " + connected.fault().message());
  co_await place_or_fail(strategy::new_order::market(market_.instrument, strategy::order_side::buy, market_.amount));
  for (const auto price : {cancelled_price, quoted_price}) {
    auto order = bid(price);
    order.id = std::to_string(price);
    co_await place_or_fail(std::move(order));
  }
}

strategy::task<void> exit_strategy::quote() {
  for (std::int64_t edits = 1; is_quoting_; ++edits) {
    static_cast<void>(co_await client_.edit(std::to_string(quoted_price), base::numeric::whole(quoted_price + edits)));
    co_await pause(quote_pause);
  }
}

strategy::task<void> exit_strategy::send(strategy::new_order order) {
  const bool is_exit = order.reduce_only;
  const auto placed = co_await client_.place(std::move(order));
  has_new_order_ = has_new_order_ || (placed && !is_exit);
}

strategy::task<void> exit_strategy::cancel() {
  static_cast<void>(co_await client_.cancel(std::to_string(cancelled_price)));
}

strategy::task<void> exit_strategy::get_out() {
  is_quoting_ = false;
  auto exit = strategy::new_order::market(market_.instrument, strategy::order_side::sell, market_.amount);
  exit.reduce_only = true;
  boost::asio::co_spawn(executor_, cancel(), boost::asio::detached);
  boost::asio::co_spawn(executor_, send(std::move(exit)), boost::asio::detached);
  for (int sent = 0; sent < new_orders_max && !has_new_order_; ++sent) {
    boost::asio::co_spawn(executor_, send(bid(new_order_price + sent)), boost::asio::detached);
    co_await pause(new_order_pause);
  }
}

arrivals exit_strategy::arrivals_at(const simulator& exchange, std::int64_t fault_us) const {
  const auto since_fault = [fault_us](std::int64_t at_us) { return static_cast<double>(at_us - fault_us) / 1000; };
  arrivals found;
  bool is_resting = false; // an order that went with its connection may have been placed again
  base::numeric sold;
  for (const auto& [id, order] : chaos::read_audit(whole_audit_of(exchange)).orders) {
    if (order.account != market_.account)
      continue;
    if (!order.buys && !order.filled.is_zero()) {
      sold += order.filled;
      found.exit = since_fault(order.placed_us);
    } else if (order.price == base::numeric::whole(cancelled_price)) {
      is_resting = is_resting || order.lives();
      found.cancel = std::max(found.cancel.value_or(0), since_fault(order.over_us));
    } else if (order.price >= base::numeric::whole(new_order_price) && order.filled.is_zero()) {
      found.new_order = std::min(found.new_order.value_or(since_fault(order.placed_us)), since_fault(order.placed_us));
    }
  }
  require(sold <= market_.amount, "an exit has traded more than the position");
  if (is_resting)
    found.cancel.reset();
  return found;
}

} // namespace cafnode::bench
