#include "bench/client_calls.hpp"

#include "bench/contest.hpp"
#include "clients/cpp/client.hpp"
#include "runtime/base/standard_output.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/json.hpp>
#include <fmt/format.h>

#include <map>
#include <unistd.h>

namespace cafnode::bench {

namespace {

/// Gives the microseconds of a call, or its error.
template<class Value>
strategy::task<std::string> time_task(strategy::task<Value> call) {
  const auto began = std::chrono::steady_clock::now();
  if constexpr (std::is_void_v<Value>)
    co_await std::move(call);
  else if (const auto outcome = co_await std::move(call); !outcome)
    co_return outcome.fault().message();
  co_return fmt::to_string(std::chrono::duration<double, std::micro>{std::chrono::steady_clock::now() - began}.count());
}

class client_calls {
public:
  client_calls(const boost::asio::any_io_executor& executor, strategy::client_options options)
      : executor_{executor}, options_{std::move(options)}, node_{executor, options_} {}

  strategy::task<void> serve() {
    const auto connected = co_await node_.connect();
    require(connected.has_value(), connected ? "" : connected.fault().message());
    // The input is awaited, so that the client reads its events and answers pings between two calls.
    boost::asio::posix::stream_descriptor input{executor_, ::dup(STDIN_FILENO)};
    for (std::string unread;;) {
      boost::system::error_code ended;
      const auto size =
          co_await boost::asio::async_read_until(input, boost::asio::dynamic_buffer(unread), '\n',
                                                 boost::asio::redirect_error(boost::asio::use_awaitable, ended));
      if (ended)
        co_return;
      request_ = boost::json::parse(unread.substr(0, size));
      unread.erase(0, size);
      const auto answer = co_await start_call();
      require(base::write_output(answer + "\n").empty(), "nobody reads the times");
    }
  }

private:
  [[nodiscard]] std::string text(std::string_view name) const { return std::string{request_.at(name).as_string()}; }

  [[nodiscard]] strategy::number number(std::string_view name) const {
    const auto parsed = strategy::number::parse(text(name));
    require(parsed.has_value(), text(name) + " is no number");
    return parsed.value();
  }

  [[nodiscard]] strategy::order_side side() const {
    return text("side") == "buy" ? strategy::order_side::buy : strategy::order_side::sell;
  }

  [[nodiscard]] strategy::new_order order() const {
    strategy::new_order wanted{text("instrument"), side(), number("amount"), number("price")};
    wanted.id = text("id");
    return wanted;
  }

  [[nodiscard]] strategy::new_exits exits() const {
    strategy::new_exits wanted{text("instrument"), side(), number("amount"), number("stop_loss"),
                               number("take_profit")};
    wanted.id = text("id");
    return wanted;
  }

  [[nodiscard]] strategy::subscription ticker() const { return {strategy::market_channel::ticker, text("instrument")}; }

  strategy::task<std::string> start_call() {
    const std::map<std::string, std::function<strategy::task<std::string>()>> calls{
        {"connect", [this] { return time_task(second_.emplace(executor_, options_).connect()); }},
        {"close", [this] { return time_task(second_.value().close()); }},
        {"next_event", [this] { return time_task(node_.next_event()); }},
        {"renew", [this] { return time_task(node_.renew()); }},
        {"place", [this] { return time_task(node_.place(order())); }},
        {"place_exits", [this] { return time_task(node_.place_exits(exits())); }},
        {"edit", [this] { return time_task(node_.edit(text("id"), number("price"))); }},
        {"cancel", [this] { return time_task(node_.cancel(text("id"))); }},
        {"cancel_all", [this] { return time_task(node_.cancel_all(text("instrument"))); }},
        {"subscribe", [this] { return time_task(node_.subscribe(ticker())); }},
        {"unsubscribe", [this] { return time_task(node_.unsubscribe(ticker())); }},
        {"subscribe_budget", [this] { return time_task(node_.subscribe_budget()); }},
        {"get_order", [this] { return time_task(node_.get_order(text("id"))); }},
        {"fills", [this] { return time_task(node_.fills()); }},
        {"instrument", [this] { return time_task(node_.instrument(text("name"))); }},
        {"instruments", [this] { return time_task(node_.instruments()); }},
        {"balances", [this] { return time_task(node_.balances()); }},
        {"account_positions", [this] { return time_task(node_.account_positions()); }},
        {"call", [this] { return time_task(node_.call(text("method"), {})); }},
        {"wait_for_key", [this] { return time_task(wait_for_key(node_)); }},
        {"save", [this] { return time_task(save(node_, text("state"))); }},
        {"load", [this] { return time_task(load(node_)); }},
        {"get_account", [this] { return time_task(get_account(node_)); }},
        {"subscribe_account", [this] { return time_task(subscribe_account(node_)); }},
        {"set_leverage", [this] { return time_task(set_leverage(node_, text("instrument"), number("leverage"))); }},
        {"get_stats", [this] { return time_task(get_stats(node_, text("instrument"))); }},
        {"get_candles", [this] {
           return time_task(get_candles(node_, {text("instrument"), "1m"}));
         }}};
    const auto found = calls.find(text("call"));
    require(found != calls.end(), "bench/client_calls.cpp lacks the call " + text("call"));
    return found->second();
  }

  boost::asio::any_io_executor executor_;
  strategy::client_options options_;
  strategy::client node_;
  std::optional<strategy::client> second_; // `connect` and `close` use it, so that the first client stays logged in
  boost::json::value request_;
};

} // namespace

void serve_client_calls() {
  const auto options = strategy::options_from_environment();
  require(options.has_value(), options ? "" : options.fault().message());
  boost::asio::io_context context;
  client_calls calls{context.get_executor(), options.value()};
  boost::asio::co_spawn(context, calls.serve(), [&context](const std::exception_ptr& problem) {
    context.stop();
    if (problem)
      std::rethrow_exception(problem);
  });
  context.run();
}

} // namespace cafnode::bench
