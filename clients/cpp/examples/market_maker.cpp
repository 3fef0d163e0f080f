// Quotes on both sides of the mark, and leans against its position. An example, not a way to earn.
//
//   market-maker [INSTRUMENT [AMOUNT]]    at the exchange of the key's first pool; by default BTC-PERPETUAL, and the
//                                         least amount that the instrument takes
#include "clients/cpp/client.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>

#include <csignal>
#include <cstdio>

namespace {

namespace asio = boost::asio;
using namespace asio::experimental::awaitable_operators;
using namespace cafnode::strategy;
using cafnode::base::multiply_divide;
using cafnode::base::product;

constexpr auto nearest = cafnode::base::rounding::nearest;
constexpr auto spread = number::scaled(4, 4);
constexpr auto lean = number::scaled(4, 5);

struct settings {
  std::string instrument = "BTC-PERPETUAL";
  std::optional<number> amount;
};

void say(const std::string& text, std::FILE* to = stdout) {
  std::fprintf(to, "%s\n", text.c_str());
  std::fflush(to);
}

template<class Value>
void say_if_failed(const outcome<Value>& result) {
  if (!result)
    say(result.fault().message());
}

task<void> quote(client& node, const instrument_rules& rules, const settings& wanted, order_side side, number mark) {
  const auto after_a_fall = product(mark, number::scaled(98, 2), nearest);
  const auto amount = wanted.amount.value_or(rules.least_amount(after_a_fall));
  const auto offset =
      (side == order_side::buy ? -spread : spread) - multiply_divide(lean, node.position(rules.name), amount, nearest);
  const auto price = rules.round_price(mark + product(mark, offset, nearest), side);
  std::vector<order> resting;
  for (const auto& [id, each] : node.orders())
    if (each.side == side && !each.cancelling)
      resting.push_back(each);
  if (resting.empty()) {
    new_order first{rules.name, side, amount, price};
    first.post_only = true;
    say_if_failed(co_await node.place(first));
  } else if (resting.size() > 1) { // as after a place that had no outcome
    say_if_failed(co_await node.cancel(resting.back().id));
  } else if (resting.front().price != price) {
    const auto edited = co_await node.edit(resting.front().id, price);
    say_if_failed(edited);
    if (!edited && edited.fault().reason == "order_in_doubt") // or it would rest at its old price until that is over
      say_if_failed(co_await node.cancel(resting.front().id));
  }
}

/// Ends only with an error.
task<error> make_market(client& node, const settings& wanted) {
  const auto connected = co_await node.connect();
  if (!connected)
    co_return connected.fault();
  const auto rules = co_await node.instrument(wanted.instrument);
  if (!rules)
    co_return rules.fault();
  subscription marks{market_channel::ticker, rules.value().name};
  marks.interval_ms = 1000;
  const auto subscribed = co_await node.subscribe(marks);
  if (!subscribed)
    co_return subscribed.fault();
  for (;;) {
    const auto held = co_await wait_for_key(node); // an exclusive key is waited for with a price at hand
    if (!held)
      co_return held.fault();
    const auto next = co_await node.next_event();
    if (!next && next.fault().reason == "lease_ended")
      continue;
    if (!next)
      co_return next.fault();
    if (const auto* tick = std::get_if<ticker>(&next.value()); tick != nullptr && (tick->mark || tick->last)) {
      const auto mark = tick->mark ? *tick->mark : *tick->last; // spot has no mark
      co_await (quote(node, rules.value(), wanted, order_side::buy, mark) &&
                quote(node, rules.value(), wanted, order_side::sell, mark));
    } else if (std::holds_alternative<stale>(next.value())) {
      say_if_failed(co_await node.cancel_all());
    } else if (const auto* trade = std::get_if<fill>(&next.value())) {
      say(std::string{name_of(trade->side)} + " " + trade->amount.to_string() + " at " + trade->price.to_string() +
          "; position " + trade->position.to_string());
    }
  }
}

task<int> run(client_options options, settings wanted) {
  const auto executor = co_await asio::this_coro::executor;
  options.waits_for_key = false;
  client node{executor, std::move(options)};
  asio::signal_set signals{executor, SIGINT, SIGTERM};
  const auto end = co_await (make_market(node, wanted) || signals.async_wait(asio::use_awaitable));
  co_await node.close(end.index() != 0);
  if (end.index() == 0)
    say(std::get<error>(end).message(), stderr);
  co_return end.index() == 0 ? 1 : 0;
}

} // namespace

int main(int count, char** words) {
  settings wanted;
  if (count > 1)
    wanted.instrument = words[1];
  if (const auto amount = number::parse(count > 2 ? words[2] : ""); amount && amount.value() > number{})
    wanted.amount = amount.value();
  if (count > (wanted.amount ? 3 : 2) || wanted.instrument.starts_with('-')) {
    say("usage: market-maker [INSTRUMENT [AMOUNT]], as in: market-maker BTCUSDT 0.002", stderr);
    return 2;
  }
  auto options = options_from_environment();
  if (!options) {
    say(options.fault().text, stderr);
    return 2;
  }
  int status = 1;
  asio::io_context loop{1};
  asio::co_spawn(loop, run(std::move(options).value(), wanted), [&status](const std::exception_ptr& thrown, int code) {
    if (thrown)
      std::rethrow_exception(thrown);
    status = code;
  });
  loop.run();
  return status;
}
