#include "gateway/gateway_context.hpp"

#include "trading/strategy_service.hpp"

#include <set>

namespace cafnode::gateway {

namespace {

constexpr std::size_t relay_token_bytes = 24;

event_loop market_loop_of(const gateway_inputs& inputs) {
  auto loop = inputs.loop;
  if (inputs.market_clock)
    loop.clock = inputs.market_clock.get();
  return loop;
}

} // namespace

gateway_context::gateway_context(gateway_inputs given, relay_finder find_relay)
    : inputs{std::move(given)},
      loop{inputs.loop},
      market_loop{market_loop_of(inputs)},
      risk{inputs.strategies->board()},
      hub{std::make_shared<control::subscription_hub>(loop.post, topic_table::topics_max)},
      relay_token{loop.random_hex(relay_token_bytes)},
      names{inputs.names},
      market{market_loop,
             names,
             risk->marks(),
             inputs.config.raw_market_data,
             inputs.proxies,
             std::move(find_relay),
             [this] { serve_readers(); }},
      early{risk->early(), [this](const orders::order_view& order) { waits.note_order(order.id, order.key); }},
      orders{loop, inputs.orders, inputs.strategies, names},
      status{{loop, names, inputs.names, *risk, inputs.node, inputs.ask_node}},
      backlogs{*loop.clock} {}

/// Readers get at most half of the time in which frames wait. Otherwise many of them would make the feed fall behind,
/// and with it the mark prices of every key.
void gateway_context::serve_readers() {
  const auto began = loop.now();
  if (began < readers_served_from)
    return hub->wake();
  hub->flush();
  const auto ended = loop.now();
  readers_served_from = ended + (ended - began);
}

void gateway_context::report(const login_fault& fault) {
  if (auto event = refused.add(*rules(), fault, loop.clock->now()); event && inputs.publish)
    inputs.publish(std::move(*event));
}

on_read gateway_context::telling_of_leverage(std::string scope, const std::string& pool, const std::string& instrument,
                                             base::numeric leverage, on_read done) const {
  return [publish = inputs.publish, clock = loop.clock, scope = std::move(scope), done = std::move(done),
          cause = "the leverage of " + risk::position_name(instrument, pool) + " is " +
                  leverage.to_string()](const read_result& said) {
    if (said.reason == refusal_reason::none && publish)
      publish({0, clock->now(), std::string{risk::happened::leverage_set}, scope, cause, {}, {}});
    done(said);
  };
}

std::vector<orders::order_view> gateway_context::orders_from_before_pause(const std::string& key) const {
  const auto all = stream();
  const auto place = stalls.place_before_pause();
  const auto since =
      all && all->id() == place.stream ? all->after({}, place.number, orders::order_stream::events_kept) : std::nullopt;
  if (!since)
    return {};
  std::set<std::string_view> changed;
  for (const auto& each : *since)
    if (!each->fill)
      changed.insert(each->order.order_id);
  auto found = all->snapshot(key).orders;
  const auto sent_here = orders.sent_before(stalls.pause_ended_at());
  std::erase_if(found, [&](const orders::order_view& each) {
    return changed.contains(each.order_id) && !sent_here.contains(orders::keyed_id(each.id, each.key));
  });
  return found;
}

void gateway_context::ring_order_followers() {
  std::erase_if(order_followers, [](const auto& each) { return each.expired(); });
  for (const auto& each : order_followers)
    (*each.lock())();
}

} // namespace cafnode::gateway
