// Carries out one call of the C++ client for each line of JSON on standard input, and writes its outcome as a line.
// tests/e2e/cpp_adapter.py is its other end.
#include "clients/cpp/address.hpp"
#include "clients/cpp/client.hpp"
#include "clients/cpp/inbox.hpp"
#include "clients/cpp/wakeup.hpp"
#include "tests/clients/cpp/record_json.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <poll.h>

namespace cafnode::strategy::testing {
namespace {

namespace asio = boost::asio;

class arguments {
public:
  explicit arguments(json::value line) : line_(std::move(line)) {}

  [[nodiscard]] const json::value& operator[](std::string_view name) const { return field_in(line_, name); }

  [[nodiscard]] std::string text(std::string_view name) const { return read_field<std::string>(line_, name); }

  [[nodiscard]] bool flag(std::string_view name) const { return (*this)[name] == true; }

  template<class Value>
  [[nodiscard]] std::optional<Value> given(std::string_view name) const {
    return read_field<std::optional<Value>>(line_, name);
  }

private:
  json::value line_;
};

template<class Value>
json::object result_of(const Value& value) {
  return {{"result", as_json(value)}};
}

client_options options_in(const arguments& in) {
  client_options options{.nodes = *in.given<std::vector<std::string>>("nodes"),
                         .key = in.text("key"),
                         .secret = in.text("secret"),
                         .timeout = std::chrono::milliseconds{*in.given<std::int64_t>("timeout_ms")},
                         .ca_file = in.text("ca_file"),
                         .session = in.text("session"),
                         .cancel_on_disconnect = in.flag("cancel_on_disconnect"),
                         .early = in.flag("early")};
  if (const auto lease_ms = in.given<std::int64_t>("lease_ms"))
    options.lease = std::chrono::milliseconds{*lease_ms};
  return options;
}

trigger_source source_in(const arguments& in) {
  return in.text("trigger_by") == "last" ? trigger_source::last : trigger_source::mark;
}

new_order order_in(const arguments& in) {
  auto made = new_order::market(in.text("instrument"), *in.given<order_side>("side"), *in.given<number>("amount"));
  made.is_market = in.text("type") == "market";
  made.price = in.given<number>("price");
  made.id = in.text("id");
  made.is_new = in.flag("new");
  made.post_only = in.flag("post_only");
  made.reduce_only = in.flag("reduce_only");
  made.label = in.text("label");
  made.pool = in.text("pool");
  if (const auto tif = in.given<std::int64_t>("tif"))
    made.tif = static_cast<time_in_force>(*tif);
  if (const auto policy = in.given<std::int64_t>("after_loss"))
    made.after_loss = static_cast<loss_policy>(*policy);
  made.trigger_price = in.given<number>("trigger_price");
  made.trigger = in.text("trigger") == "take_profit" ? trigger_kind::take_profit : trigger_kind::stop_loss;
  made.trigger_by = source_in(in);
  made.protective = in.flag("protective");
  made.pair_with = in.text("pair_with");
  return made;
}

new_exits exits_in(const arguments& in) {
  new_exits made{in.text("instrument"), *in.given<order_side>("side"), *in.given<number>("amount"),
                 *in.given<number>("stop_loss"), *in.given<number>("take_profit")};
  made.id = in.text("id");
  made.trigger_by = source_in(in);
  made.label = in.text("label");
  made.pool = in.text("pool");
  return made;
}

candle_request candles_in(const arguments& in) {
  candle_request made{in.text("instrument"), in.text("period")};
  made.exchange = in.text("exchange");
  made.count = in.given<std::int64_t>("count");
  made.until_ms = in.given<std::int64_t>("until_ms");
  return made;
}

subscription subscription_in(const arguments& in) {
  subscription made{*in.given<market_channel>("channel"), in.text("instrument")};
  made.exchange = in.text("exchange");
  made.period = in.text("period");
  made.depth = in.given<std::int64_t>("depth");
  made.interval_ms = in.given<std::int64_t>("interval_ms");
  return made;
}

class driver {
public:
  explicit driver(asio::io_context& loop) : loop_{loop} {}

  task<void> serve() {
    asio::posix::stream_descriptor input{loop_, STDIN_FILENO};
    std::string buffer;
    for (boost::system::error_code end;;) {
      const auto size = co_await asio::async_read_until(input, asio::dynamic_buffer(buffer), '\n',
                                                        asio::redirect_error(asio::use_awaitable, end));
      if (end)
        break;
      start_task(loop_.get_executor(), answer(arguments{json::parse({buffer.data(), size})}));
      buffer.erase(0, size);
    }
    if (client_)
      co_await client_->close(); // which ends the calls that are under way, and with them the loop
  }

private:
  task<void> answer(arguments in) {
    const auto call = in.text("call");
    json::object reply;
    if (call.starts_with("inbox."))
      reply = on_inbox(call.substr(6), in);
    else if (call.starts_with("now."))
      reply = at_once(call.substr(4), in);
    else
      reply = co_await on_client(call, in);
    reply["number"] = in["number"];
    std::puts(json::serialize(reply).c_str());
    std::fflush(stdout);
  }

  json::object on_inbox(const std::string& call, const arguments& in) {
    if (call == "make")
      inbox_.emplace([] {}, *in.given<std::uint64_t>("own_max"));
    else if (call == "notify")
      inbox_->notify(in.text("method"), in["params"]);
    else if (call == "begin_stream")
      inbox_->begin_stream(in["result"]);
    else if (call == "take_response")
      inbox_->take_response(in["result"]);
    else if (call == "doubt_unlogged")
      inbox_->doubt_unlogged();
    else if (call == "end_if_unlogged")
      inbox_->end_if_unlogged(in.text("id"));
    else if (call == "note_lease")
      inbox_->note_lease(in.given<std::uint64_t>("lease"));
    else if (call == "see_all_keys")
      inbox_->note_login({});
    else if (call == "take")
      return result_of(inbox_->empty() ? std::nullopt : std::optional{inbox_->take()});
    else if (call == "has_reached")
      return result_of(inbox_->state().orders.progress_of(in.text("id")).has_reached(*in.given<order>("order")));
    else if (call == "position")
      return result_of(inbox_->state().positions.in_pool(in.text("pool"), in.text("instrument")));
    const auto& state = inbox_->state();
    return {{"result", json::object{{"orders", as_json(state.orders.open())},
                                    {"positions", as_json(state.positions.totals())},
                                    {"halts", as_json(state.halts)}}}};
  }

  json::object at_once(const std::string& call, const arguments& in) {
    if (call == "url") {
      const auto parsed = parse_address(in.text("address"));
      return parsed ? result_of(parsed.value().url()) : reply_of(outcome<done>{base::failure{parsed.fault()}});
    }
    if (const auto rules = in.given<instrument_rules>("rules"))
      return result_of(call == "round_price"
                           ? rules->round_price(*in.given<number>("price"), *in.given<order_side>("side"))
                           : rules->least_amount(*in.given<number>("price")));
    if (call == "position")
      return reply_of(client_->position(in.text("instrument"), in.text("pool")));
    if (call == "block") // as a handler that computes
      ::poll(nullptr, 0, static_cast<int>(*in.given<std::int64_t>("ms")));
    return {{"result", json::object{{"node", client_->node()},
                                    {"orders", as_json(client_->orders())},
                                    {"positions", as_json(client_->positions())},
                                    {"halts", as_json(client_->halts())},
                                    {"pool_states", as_json(client_->pool_states())},
                                    {"budgets", as_json(client_->budgets())}}}};
  }

  task<json::object> on_client(const std::string& call, const arguments& in) {
    if (call == "connect")
      co_return reply_of(co_await client_.emplace(loop_.get_executor(), options_in(in)).connect());
    auto& node = *client_;
    if (call == "next_event")
      co_return reply_of(co_await node.next_event());
    if (call == "next_event_within")
      co_return reply_of(co_await node.next_event(std::chrono::milliseconds(*in.given<std::int64_t>("ms"))));
    if (call == "renew")
      co_return reply_of(co_await node.renew());
    if (call == "place")
      co_return reply_of(co_await node.place(order_in(in)));
    if (call == "edit")
      co_return reply_of(co_await node.edit(in.text("id"), in.given<number>("price"), in.given<number>("amount"),
                                            in.given<number>("trigger_price")));
    if (call == "cancel")
      co_return reply_of(co_await node.cancel(in.text("id")));
    const auto stops = in.flag("protective") ? protective_stops::cancel : protective_stops::keep;
    if (call == "cancel_all")
      co_return reply_of(co_await node.cancel_all(in.text("instrument"), in.given<order_side>("side"), stops));
    if (call == "subscribe")
      co_return reply_of(co_await node.subscribe(subscription_in(in)));
    if (call == "unsubscribe")
      co_return reply_of(co_await node.unsubscribe(subscription_in(in)));
    if (call == "subscribe_budget")
      co_return reply_of(co_await node.subscribe_budget());
    if (call == "order")
      co_return reply_of(co_await node.get_order(in.text("id")));
    if (call == "fills")
      co_return reply_of(co_await node.fills());
    if (call == "instrument")
      co_return reply_of(co_await node.instrument(in.text("name"), in.text("exchange")));
    if (call == "instruments")
      co_return reply_of(co_await node.instruments(in.text("kind"), in.text("exchange")));
    if (call == "balances")
      co_return reply_of(co_await node.balances(in.text("pool")));
    if (call == "account_positions")
      co_return reply_of(co_await node.account_positions(in.text("pool")));
    if (call == "place_exits")
      co_return reply_of(co_await node.place_exits(exits_in(in)));
    if (call == "account")
      co_return reply_of(co_await get_account(node, in.text("currency")));
    if (call == "subscribe_account")
      co_return reply_of(co_await subscribe_account(node, in.text("currency")));
    if (call == "set_leverage")
      co_return reply_of(
          co_await set_leverage(node, in.text("instrument"), *in.given<number>("leverage"), in.text("pool")));
    co_return co_await on_more(call, in);
  }

  task<json::object> on_more(const std::string& call, const arguments& in) {
    auto& node = *client_;
    if (call == "save")
      co_return reply_of(co_await save(node, in.text("state")));
    if (call == "load")
      co_return reply_of(co_await load(node));
    if (call == "stats")
      co_return reply_of(co_await get_stats(node, in.text("instrument"), in.text("exchange")));
    if (call == "candles")
      co_return reply_of(co_await get_candles(node, candles_in(in)));
    if (call == "call")
      co_return reply_of(co_await node.call(in.text("method"), in["params"].as_object()));
    CAFNODE_INVARIANT(call == "close", "the adapter has asked for a call that the driver lacks");
    co_await node.close();
    co_return result_of(true);
  }

  asio::io_context& loop_;
  std::optional<client> client_;
  std::optional<inbox> inbox_;
};

} // namespace
} // namespace cafnode::strategy::testing

int main() {
  boost::asio::io_context loop{1};
  cafnode::strategy::testing::driver calls{loop};
  cafnode::strategy::start_task(loop.get_executor(), calls.serve());
  loop.run();
}
