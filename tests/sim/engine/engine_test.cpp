#include "sim/engine/engine.hpp"

#include <doctest/doctest.h>

namespace cafnode::sim {

namespace {

using namespace std::chrono_literals;

instrument linear(std::string name) {
  instrument made;
  made.name = std::move(name);
  made.settlement = "USDT";
  made.index = "btc";
  made.tick = made.contract = made.min_amount = made.amount_step = whole(1);
  made.max_amount = whole(10);
  made.leverage = 10;
  return made;
}

exchange_options still() {
  exchange_options options;
  options.market_tick_ms = 0;
  return options;
}

venue_rules with_instruments(venue_rules rules) {
  rules.instruments = {linear("A"), linear("B")};
  return rules;
}

struct engine_rig final : matching_listener, order_recorder {
  explicit engine_rig(venue_rules rules) : market{still(), with_instruments(std::move(rules)), *this, *this} {}

  void on_order(const order& /*changed*/) override {}

  void on_trade(const trade& /*made*/) override { ++trades; }

  void on_user_trade(const user_trade& /*made*/) override {}

  void on_change(order_event event, const order& /*changed*/, const instrument& /*on*/,
                 std::optional<std::uint64_t> /*by*/) override {
    events.push_back(event);
  }

  void on_fill(const user_trade& /*made*/, const order& /*of*/, const instrument& /*on*/) override {}

  void on_leg(const user_trade& /*made*/, const instrument& /*on*/) override {}

  void on_refusal(const order_request& /*asked*/, const refusal& /*why*/) override { ++refusals; }

  order_request bid(std::string label = "", std::size_t on = 0) {
    order_request asked;
    asked.account = "alice";
    asked.at = &market.instruments().at(on);
    asked.amount = whole(2);
    asked.price = whole(60'000);
    asked.label = std::move(label);
    return asked;
  }

  order& rest(const order_request& asked) {
    const auto outcome = market.place(asked, now);
    REQUIRE(outcome);
    return *market.orders().find(outcome.value().placed->id, asked.at->number);
  }

  bool refuses(const order_request& asked, refusal_kind kind) {
    const auto why = market.check(asked, now);
    return why && why->kind == kind;
  }

  base::moment now{base::time_point{1h}, base::wall_time{1h}};
  std::vector<order_event> events;
  int trades = 0;
  int refusals = 0;
  engine market;
};

} // namespace

TEST_CASE("a check tells what the engine would refuse, and leaves no trace") {
  engine_rig rig{{}};
  auto large = rig.bid();
  large.amount = whole(11);
  CHECK(rig.refuses(large, refusal_kind::amount_too_high));
  CHECK_FALSE(rig.market.check(rig.bid(), rig.now));
  CHECK((rig.events.empty() && rig.refusals == 0 && rig.market.open_orders().empty()));
  CHECK(rig.market.place(large, rig.now).fault().limit == whole(10));
  CHECK(rig.refusals == 1);
}

TEST_CASE("an order keeps the id that was reserved for it while others overtake it") {
  engine_rig rig{{}};
  auto held = rig.bid();
  held.id = rig.market.reserve_order_id(*held.at);
  CHECK(rig.rest(rig.bid()).id == "2");
  CHECK(rig.rest(held).id == "1");
}

TEST_CASE("a label is free again when the venue says") {
  for (const auto rule : {label_reuse::always, label_reuse::once_closed, label_reuse::once_forgotten}) {
    venue_rules rules;
    rules.labels = rule;
    engine_rig rig{rules};
    const auto is_taken = [&rig] { return rig.refuses(rig.bid("x"), refusal_kind::duplicate_label); };
    order& first = rig.rest(rig.bid("x"));
    CHECK(is_taken() == (rule != label_reuse::always));
    rig.market.cancel(first, 1, rig.now);
    CHECK(is_taken() == (rule == label_reuse::once_forgotten));
    rig.now.steady += 31min;
    CHECK_FALSE(is_taken());
  }
}

TEST_CASE("forgetting drops closed orders and frees their labels, and the reuse is still counted") {
  venue_rules rules;
  rules.labels = label_reuse::once_forgotten;
  engine_rig rig{rules};
  rig.market.cancel(rig.rest(rig.bid("x")), 1, rig.now);
  rig.rest(rig.bid("y"));
  rig.market.orders().forget_closed("bob");
  CHECK(rig.market.orders().find("1") != nullptr);
  rig.market.orders().forget_closed("");
  CHECK(rig.market.orders().find("1") == nullptr);
  CHECK(rig.refuses(rig.bid("y"), refusal_kind::duplicate_label));
  rig.rest(rig.bid("x"));
  CHECK(rig.market.labels_used_twice().size() == 1);
}

TEST_CASE("two instruments can have one order id") {
  venue_rules rules;
  rules.ids = id_scope::instrument;
  engine_rig rig{rules};
  const order& first = rig.rest(rig.bid("", 0));
  const order& second = rig.rest(rig.bid("", 1));
  CHECK(first.id == second.id);
  CHECK_FALSE(rig.market.cancel_order("1", "risk", rig.now));
  CHECK(rig.market.cancel_order("1@B", "risk", rig.now));
  CHECK(first.is_live());
  CHECK(reason_text(second) == "risk");
}

TEST_CASE("a bare id names an order that no other instrument's open order shares it with") {
  venue_rules rules;
  rules.ids = id_scope::instrument;
  engine_rig rig{rules};
  const order& only = rig.rest(rig.bid("", 1));
  CHECK_FALSE(rig.market.cancel_order("1@A", "risk", rig.now));
  CHECK(rig.market.cancel_order("1", "risk", rig.now));
  CHECK_FALSE(only.is_live());
}

TEST_CASE("an edit to less keeps its place, unless the venue says otherwise") {
  for (const bool loses : {false, true}) {
    venue_rules rules;
    rules.edits_lose_place = loses;
    engine_rig rig{rules};
    order& first = rig.rest(rig.bid());
    const order& second = rig.rest(rig.bid());
    edit_request less;
    less.amount = whole(1);
    REQUIRE(rig.market.edit(first, less, 1, rig.now));
    CHECK(rig.market.instruments().at(0).book.first_against(side::sell, first.price) == (loses ? &second : &first));
  }
}

TEST_CASE("an order that is cut to its fills ends as filled, and frees its margin") {
  engine_rig rig{{}};
  order& cut = rig.rest(rig.bid());
  REQUIRE(rig.market.fill_order(cut.id, whole(1), rig.now));
  rig.market.cut_to_filled(cut, 1, rig.now);
  CHECK(cut.state == order_state::filled);
  CHECK(cut.amount == whole(1));
  CHECK(cut.reserved.is_zero());
  CHECK(rig.market.open_orders().empty());
  CHECK_FALSE(rig.market.instruments().at(0).book.has(side::buy));
}

TEST_CASE("contracts cost what they hold") {
  instrument swap;
  swap.multiplier = numeric::scaled(1, 2);
  const numeric cost = cost_of(swap, whole(3), whole(60'000));
  CHECK(cost == whole(1'800));
  CHECK(average_of(swap, whole(3), cost) == whole(60'000));
}

TEST_CASE("a post-only order that would trade is taken and then cancelled, where the venue does so") {
  venue_rules rules;
  rules.cancels_crossing_post_only = true;
  engine_rig rig{rules};
  auto ask = rig.bid();
  ask.account = "bob";
  ask.direction = side::sell;
  rig.rest(ask);
  auto maker = rig.bid();
  maker.post_only = true;
  CHECK(rig.rest(maker).cancelled_for == cancel_reason::post_only);
  CHECK(rig.events == std::vector{order_event::placed, order_event::placed, order_event::cancelled});

  maker.price = whole(59'999);
  order& resting = rig.rest(maker);
  edit_request crossing;
  crossing.price = whole(60'000);
  CHECK_FALSE(rig.market.check_edit(resting, crossing, rig.now));
  CHECK(rig.market.edit(resting, crossing, 1, rig.now));
  CHECK(resting.cancelled_for == cancel_reason::edit_post_only);
  CHECK(rig.trades == 0);
}

TEST_CASE("one inverse fill has its own price as the average") {
  instrument on = linear("A");
  on.style = pay_style::inverse;
  for (const std::int64_t price : {49'000, 149'000, 987'653})
    for (const std::int64_t amount : {1, 10, 30})
      CHECK(average_of(on, whole(amount), cost_of(on, whole(amount), whole(price))) == whole(price));
}

TEST_CASE("a stop fires once, when its own price reaches the trigger from its own side") {
  using enum trigger_source;
  for (const auto source : {mark_price, last_price, index_price})
    for (const auto& [type, direction, trigger] : {std::tuple{order_type::stop_limit, side::buy, 60'001},
                                                   {order_type::stop_limit, side::sell, 59'999},
                                                   {order_type::take_limit, side::buy, 59'999},
                                                   {order_type::take_limit, side::sell, 60'001}}) {
      engine_rig rig{{}};
      auto asked = rig.bid("s");
      asked.type = type;
      asked.direction = direction;
      asked.trigger = source;
      asked.trigger_price = whole(60'000);
      CHECK(rig.refuses(asked, trigger > 60'000 ? refusal_kind::trigger_too_low : refusal_kind::trigger_too_high));
      asked.trigger_price = whole(trigger);
      const order& stop = rig.rest(asked);
      const auto move = [&](trigger_source which) {
        price_move to{"A"};
        (which == mark_price ? to.mark : which == last_price ? to.last : to.index) = asked.trigger_price;
        REQUIRE(rig.market.move_price(to, rig.now));
      };
      for (const auto other : {mark_price, last_price, index_price})
        if (other != source)
          move(other);
      CHECK(stop.is_live());
      move(source);
      move(source);
      CHECK(rig.events == std::vector{order_event::placed, order_event::triggered, order_event::placed});
      CHECK(rig.market.open_orders().at(0).stop_id == stop.id);
      CHECK(rig.market.labels_used_twice().empty());
    }
}

TEST_CASE("a stop needs its margin only when it fires") {
  engine_rig rig{{}};
  REQUIRE(rig.market.set_balance("alice", "USDT", whole(1)));
  auto asked = rig.bid();
  asked.type = order_type::stop_market;
  asked.trigger_price = whole(61'000);
  const order& stop = rig.rest(asked);
  rig.market.move_price({.instrument = "A", .last = whole(61'000)}, rig.now);
  REQUIRE(stop.failure);
  CHECK(stop.failure->kind == refusal_kind::not_enough_funds);
  CHECK(rig.market.open_orders().empty());
}

TEST_CASE("the other exit cannot reverse a position that a stop has closed") {
  engine_rig rig{{}};
  rig.market.fill_order(rig.rest(rig.bid()).id, {}, rig.now);
  auto asked = rig.bid();
  asked.direction = side::sell;
  asked.reduce_only = true;
  asked.price = whole(61'000);
  const order& target = rig.rest(asked);
  asked.type = order_type::stop_market;
  asked.trigger_price = whole(59'000);
  rig.rest(asked);
  for (const auto price : {whole(59'000), whole(62'000)})
    rig.market.move_price({.instrument = "A", .mark = price, .last = price, .liquidity = whole(9)}, rig.now);
  CHECK(target.cancelled_for == cancel_reason::reduce_only);
  CHECK(rig.market.positions().at(0).size.is_zero());
}

} // namespace cafnode::sim
