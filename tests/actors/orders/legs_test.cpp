#include "actors/orders/legs.hpp"
#include "actors/orders/written.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;

namespace {

command::leg_traded sold_leg(const std::string& label, std::int64_t number = 1) {
  venues::fill_report leg;
  leg.trade_id = "leg" + std::to_string(number);
  leg.order_id = "own" + std::to_string(number);
  leg.label = label;
  leg.instrument = "BTC-26MAR27";
  leg.side = venues::side::sell;
  leg.amount = whole(10);
  leg.fee = whole(2);
  leg.fee_currency = "BTC";
  leg.at_ms = number;
  return {leg, "whole"};
}

std::vector<std::string> snapshot_items(const ledger& book) {
  std::vector<std::string> items;
  book.write([&items](std::string_view item) { items.emplace_back(item); });
  return items;
}

} // namespace

SCENARIO("what has our label and another instrument is a leg, also when the order is over") {
  ledger_desk desk;
  const auto label = desk.place();
  auto report = ledger_desk::report(label, venues::order_state::filled);
  CHECK(is_leg(desk.book, sold_leg(label).leg));
  CHECK_FALSE(is_leg(desk.book, report));
  desk.say(label, venues::order_state::cancelled);
  CHECK(is_leg(desk.book, sold_leg(label).leg));
  report.is_leg = true;
  CHECK(is_leg(desk.book, report));
}

SCENARIO("a leg moves its own position once, also over a snapshot, and does not fill the order") {
  ledger_desk desk;
  const auto label = desk.place();
  const auto items_before = snapshot_items(desk.book).size();
  CHECK_FALSE(desk.book.apply(sold_leg("of others")).changed);
  CHECK(snapshot_items(desk.book).size() == items_before);
  CHECK(desk.book.apply(sold_leg(label)).changed);
  ledger_desk restored;
  for (const auto& item : snapshot_items(desk.book))
    REQUIRE(restored.book.recall(item));
  CHECK_FALSE(restored.book.apply(sold_leg(label)).changed);
  CHECK(restored.book.sums().legs().at("BTC-26MAR27") == whole(-10));
  CHECK(restored.book.sums().all().empty());
  CHECK(restored.at(label).filled.is_zero());
  CHECK(restored.book.apply(command::expired{"BTC-26MAR27"}).changed);
  CHECK(restored.book.sums().legs().empty());
}

SCENARIO("the trade of a combination gets the fees of its own legs") {
  leg_book legs;
  legs.add(sold_leg("a", 1));
  legs.add(sold_leg("a", 2));
  legs.add(sold_leg("the other side", 3));
  venues::fill_report trade;
  trade.trade_id = "whole";
  trade.label = "a";
  legs.add_fees(trade);
  CHECK(trade.fee == whole(4));
  CHECK(trade.fee_currency == "BTC");
}

SCENARIO("the memory of legs has a bound, and one that has left it is not counted again") {
  leg_book legs;
  std::string at_bound;
  std::string beyond;
  for (std::size_t i = 0; i < 2 * leg_book::trades_max; ++i) {
    REQUIRE(legs.add(sold_leg("a", 100'000 + static_cast<std::int64_t>(i))));
    if (i == leg_book::trades_max)
      at_bound = record_of(stored_legs{legs, {}});
  }
  beyond = record_of(stored_legs{legs, {}});
  CHECK(beyond.size() <= at_bound.size() + 1);
  CHECK_FALSE(legs.add(sold_leg("a", 100'000)));
}
