#include "actors/orders/instrument_book.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/gate_policy.hpp"
#include "tests/actors/session/session_world.hpp"

#include <doctest/doctest.h>

namespace cafnode::session {

using namespace std::chrono_literals;

namespace {

/// A live connection whose account has spent all its credits, with a future and a spot pair.
struct drained_world : test::session_world {
  drained_world() {
    go_live();
    auto& instruments = context->outside.instruments = std::make_shared<orders::instrument_book>();
    std::vector<venues::instrument_rules> listed(2);
    listed[0].name = "BTC-PERPETUAL";
    listed[0].kind = "future";
    listed[1].name = "BTC_USDC";
    listed[1].kind = "spot";
    instruments->has_read(1, std::move(listed), true, world.now().steady);
    context->outside.budget->drain(world.now().steady);
  }

  /// Tests know an order by its price.
  auto ask_for(std::int64_t price, bool is_reduce_only, std::string instrument = "BTC-PERPETUAL",
               venues::time_in_force tif = venues::time_in_force::good_til_cancelled) {
    place_order order;
    order.instrument = std::move(instrument);
    order.amount = base::numeric::whole(10);
    order.price = base::numeric::whole(price);
    order.reduce_only = is_reduce_only;
    order.tif = tif;
    return ask_gate(order);
  }

  [[nodiscard]] std::vector<std::int64_t> prices_sent() {
    std::vector<std::int64_t> all;
    for (const auto& each : machine().placed)
      all.push_back(static_cast<std::int64_t>(each.price.whole_part()));
    return all;
  }
};

} // namespace

TEST_CASE_FIXTURE(drained_world, "reducing orders go first, immediate ones before resting ones, but not on spot") {
  ask_for(1, false);
  ask_for(2, true, "BTC_USDC");
  ask_for(3, true);
  ask_for(4, true, "BTC-PERPETUAL", venues::time_in_force::immediate_or_cancel);
  ask_for(5, true);
  world.pass(2100ms);
  CHECK(prices_sent() == std::vector<std::int64_t>{4, 3, 5, 1, 2});
}

TEST_CASE_FIXTURE(drained_world,
                  "without the list of instruments, a reduce-only order goes first unless it is a combo") {
  context->outside.instruments = std::make_shared<orders::instrument_book>();
  ask_for(1, false);
  ask_for(2, true, "BTC-FS-27DEC24_PERP");
  ask_for(3, true, "BTC-27DEC24-40000-C");
  ask_for(4, true, "BTC-USDT-SWAP");
  world.pass(2100ms);
  CHECK(prices_sent() == std::vector<std::int64_t>{3, 4, 1, 2});
}

TEST_CASE_FIXTURE(drained_world, "a line that is full of other orders has room for reducing ones, up to a bound") {
  for (std::size_t each = 0; each < context->config.gate.in_flight_max; ++each)
    REQUIRE_FALSE(ask_for(1, false)->has_value());
  CHECK(ask_for(1, false)->value().reason == refusal_reason::too_many_requests);
  for (int each = 0; each < 64; ++each)
    REQUIRE_FALSE(ask_for(2, true)->has_value());
  CHECK(ask_for(2, true)->value().reason == refusal_reason::too_many_requests);
  CHECK_FALSE(ask_for(3, true, "BTC-PERPETUAL", venues::time_in_force::immediate_or_cancel)->has_value());
  world.pass(1s);
  CHECK(prices_sent().at(0) == 3);
}

TEST_CASE_FIXTURE(drained_world, "under a value limit an order waits for the instrument list, unless it reduces") {
  world.pass(10s);
  const auto instruments = context->outside.instruments = std::make_shared<orders::instrument_book>();
  risk::rule_book rules;
  rules.apply(
      risk::command::set_limits{risk::pool_scope(context->config.name), {}, {.value = base::numeric::whole(50)}}, "n");
  context->outside.risk = std::make_shared<risk::risk_board>();
  context->outside.risk->publish(rules);
  const auto in_vain = ask_for(1, false);
  ask_for(2, true);
  world.pass(3s);
  CHECK(in_vain->value().reason == refusal_reason::no_instrument_data);
  const auto small = ask_for(1, false);
  const auto large = ask_for(3, false);
  world.pass(100ms);
  REQUIRE_FALSE(small->has_value());
  std::vector<venues::instrument_rules> listed(1);
  listed[0].name = "BTC-PERPETUAL";
  listed[0].unit_size = base::numeric::whole(2);
  instruments->has_read(1, std::move(listed), true, world.now().steady);
  world.pass(100ms);
  CHECK(large->value().reason == refusal_reason::limit_value);
  CHECK(prices_sent() == std::vector<std::int64_t>{2, 1});
}

TEST_CASE("while a reducing order waits for a slot, no other connection of the account takes that slot") {
  const base::time_point start{};
  rate_limits limits{{100, 100}, {1000, 100}, 20};
  limits.rules = {{.endpoints = venues::endpoint_place, .limit = 1}};
  const auto account = std::make_shared<rate_budget>(limits, start - 1h);
  spender of_quoter{account}, of_closer{account};
  gate_policy quoter{{}, of_quoter}, closer{{}, of_closer};
  const charge place{venues::endpoint_place, "BTCUSDT"};
  REQUIRE(quoter.admit_order(true, start, place) == gate_verdict::pass);
  quoter.take_slot().answered(start);
  REQUIRE(closer.admit_order(true, start + 500ms, place, true) == gate_verdict::over_rate);
  const auto free_at = start + 500ms + closer.order_wait(start + 500ms);
  CHECK(quoter.admit_order(true, free_at, place) == gate_verdict::over_rate);
  CHECK(closer.admit_order(true, free_at, place, true) == gate_verdict::pass);
  closer.take_slot().answered(free_at);
  CHECK(quoter.admit_order(true, free_at + 1100ms, place) == gate_verdict::pass);
}

TEST_CASE("unanswered orders leave a reducing order room, up to a bound") {
  spender spending{std::make_shared<rate_budget>(rate_limits{{100, 5}, {1000, 100}, 20}, base::time_point{-1h})};
  gate_policy policy{{1, 5000ms}, spending};
  REQUIRE(policy.admit_order(true, {}) == gate_verdict::pass);
  CHECK(policy.admit_order(true, {}) == gate_verdict::too_many_asked);
  CHECK(policy.admit_order(true, {}, {}, true) == gate_verdict::pass);
  CHECK(policy.admit_order(true, {}, {}, true) == gate_verdict::pass);
  CHECK(policy.admit_order(true, {}, {}, true) == gate_verdict::pass);
  CHECK(policy.admit_order(true, {}, {}, true) == gate_verdict::too_many_asked);
}

} // namespace cafnode::session
