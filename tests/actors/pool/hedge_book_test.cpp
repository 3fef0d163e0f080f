#include "actors/orders/number_rules.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/pool/state/hedge_amount.hpp"
#include "runtime/consensus/log/restore_leap.hpp"
#include "tests/actors/pool/hedge_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

std::optional<hedge_amount> converted(std::string_view size, std::string_view amount, std::string_view price,
                                      hedge_amount balance = {}) {
  return add_converted(balance, conf::parse_hedge_size(size).value(), number(amount), number(price),
                       orders::order_amount_max);
}

} // namespace

SCENARIO("a size converts between USD, coins and contracts") {
  CHECK(converted("amount / price", "600", "60000") == hedge_amount{number("0.01")});
  CHECK(converted("amount / price / 0.01", "-600", "60000") == hedge_amount{number("-1")});
  CHECK(converted("amount * 0.01 * price / 100", "3", "60000.5") == hedge_amount{number("18.00015")});
  CHECK(converted("amount * 100", "0.001", "0") == hedge_amount{number("0.1")});
}

SCENARIO("what is less than the eighth place is carried, and a fill and its opposite leave nothing") {
  hedge_amount balance;
  for (int fills = 0; fills < 3'000; ++fills)
    balance = converted("amount / price", "10", "30000", balance).value();
  CHECK(balance.rounded == whole(1));
  for (int fills = 0; fills < 3'000; ++fills)
    balance = converted("amount / price", "-10", "30000", balance).value();
  CHECK(balance == hedge_amount{});
}

SCENARIO("a size that has no value, or none that a balance holds, is told and not placed") {
  CHECK_FALSE(converted("amount / price", "10", "0"));
  CHECK_FALSE(converted("amount * price", "10", "-5"));
  CHECK_FALSE(converted("amount * 90000000000 * price / 0.00000001", "90000000000", "90000000000"));
  CHECK_FALSE(converted("amount", "1", "1", {orders::order_amount_max}));
  hedge_rig rig;
  rig.use({rule_of("amount * 90000000000")});
  rig.fill("q-1", "x", 90'000'000'000);
  CHECK(rig.balance().owed.is_zero());
  CHECK(rig.told(happened::cover_failed) == 1);
}

SCENARIO("what a fee takes of the base coin is not hedged, and is hedged again if a hedge order pays it") {
  hedge_rig rig;
  rig.use({rule_of("amount")});
  const auto fill = [&rig](const std::string& connection, const orders::intent& order, std::int64_t amount,
                           std::string_view fee, bool is_in_base) {
    auto trade = rig.trade_of(order, amount);
    trade.fill.fee = number(fee);
    trade.fill.is_fee_in_base = is_in_base;
    rig.write(connection, trade);
  };
  fill("q-1", rig.state.order("q", "x").value(), 4, "0.5", false);
  CHECK(rig.balance().owed == whole(-4));
  fill("q-1", rig.state.order("q", "x").value(), 4, "0.5", true);
  CHECK(rig.balance().owed == number("-7.5"));
  fill("h-1", rig.sell(7), 7, "0.25", true);
  CHECK(rig.balance().owed == number("-0.25"));
}

SCENARIO("the hedge rules of most nodes count") {
  hedge_rig rig;
  rig.ask(hedge_command::offer{{{"a1", "q", {rule_of("amount")}}}});
  CHECK(rig.rows().empty());
  rig.use({rule_of("amount")});
  CHECK(rig.rows().size() == 1);
  rig.ask(hedge_command::offer{{{"a1", "q", {rule_of("amount * 2")}}}});
  CHECK(hedge_rules_of(rig.state.tables().hedges, "q") == std::vector{rule_of("amount")}); // one vote for each of three
}

SCENARIO("an amount is owed, in one order, or hedged") {
  hedge_rig rig;
  rig.use({rule_of("amount / 4")});
  rig.fill("q-1", "x", 42);
  REQUIRE(rig.balance().owed == number("-10.5"));
  const auto hedge = rig.sell(10);
  CHECK(rig.balance().owed == number("-0.5"));
  WHEN("a second node asks for the same, for the other side, or withdraws what a ledger has") {
    rig.ask(hedge_command::cut{1, whole(-10)}, "b1");
    rig.ask(hedge_command::cut{1, number("0.5")}, "b1");
    rig.ask(hedge_command::withdraw{1, rig.balance().open.at(0).number, "late"}, "b1");
    CHECK((rig.balance().open.size() == 1 && rig.balance().owed == number("-0.5")));
  }
  WHEN("its connection changes hands") {
    rig.decree(command::assign{"h-1", rig.row("h-1").epoch, "c1", move_cause::lost});
    CHECK((rig.balance().open.size() == 1 && rig.balance().owed == number("-0.5")));
  }
  WHEN("it fills in part") {
    rig.end(hedge, 7);
    CHECK((rig.balance().open.empty() && rig.balance().hedged == whole(-7) && rig.balance().owed == number("-3.5")));
    CHECK(rig.balance().failures == 0);
  }
  WHEN("the exchange refuses it") {
    rig.write("h-1", orders::command::refused{hedge.latest().report.label, "no margin"});
    CHECK((rig.balance().owed == number("-10.5") && rig.balance().failures == 1));
    CHECK(rig.balance().failure == "no margin");
  }
}

SCENARIO("an order that was withdrawn is owed again, and can never leave") {
  hedge_rig rig;
  rig.use({rule_of("amount")});
  rig.fill("q-1", "x", 10);
  rig.ask(hedge_command::cut{1, whole(-10)});
  const auto order = rig.balance().open.at(0);
  rig.ask(hedge_command::withdraw{1, order.number, "no answer"});
  CHECK((rig.balance().open.empty() && rig.balance().owed == whole(-10)));
  CHECK_FALSE(rig.write("h-1", pool_rig::order(order.id())).kept.at(0).refused.empty());
}

SCENARIO("a rule has only so many orders open") {
  hedge_rig rig;
  rig.use({rule_of("amount")});
  rig.fill("q-1", "x", 20);
  for (int cuts = 0; cuts < 20; ++cuts)
    rig.ask(hedge_command::cut{1, whole(-1)});
  CHECK(rig.balance().open.size() == hedge_book::open_max);
  CHECK(rig.balance().owed == whole(-12));
}

SCENARIO("the fill of a hedge is not hedged") {
  hedge_rig rig;
  for (const auto* node : {"a1", "b1"})
    rig.ask(hedge_command::offer{{{node, "q", {rule_of("amount")}}, {node, "h", {{"BTCUSDT", "q", "ETH"}}}}}, node);
  const auto of_target = [&rig] { return *std::ranges::find(rig.rows(), "h", &hedge_row::pool); };
  const auto number = std::ranges::find(rig.rows(), "q", &hedge_row::pool)->number;
  rig.fill("q-1", "x", 10);
  rig.ask(hedge_command::cut{number, whole(-10)});
  for (const auto* id : {"cover::1.1", "own"}) {
    auto wanted = pool_rig::order(id);
    wanted.terms.instrument = "BTCUSDT";
    rig.write("h-1", wanted);
    rig.write("h-1", rig.trade_of(rig.state.order("h", id).value(), 10));
    CHECK(of_target().fills == (wanted.id == "own" ? 1 : 0));
  }
}

SCENARIO("a rule that is changed keeps what it owes") {
  hedge_rig rig;
  rig.use({rule_of("amount / 4")});
  rig.fill("q-1", "x", 2);
  WHEN("only its largest order differs") {
    auto limited = rule_of("amount / 4");
    limited.order_max = whole(5);
    rig.use({limited});
    CHECK((rig.rows().size() == 1 && rig.balance().rule == limited && rig.balance().owed == number("-0.5")));
  }
  WHEN("its size differs, the remainder goes to the new one") {
    rig.use({rule_of("amount")});
    rig.fill("q-1", "x", 3);
    REQUIRE((rig.balance().is_retired && rig.balance().owed == number("-0.5")));
    rig.ask(hedge_command::close{1, number("-0.5")});
    CHECK((rig.rows().size() == 1 && rig.balance().owed == number("-3.5")));
  }
  WHEN("its size is corrected, what is given up is named by the new size first") {
    rig.use({rule_of("amount * price")});
    rig.ask(hedge_command::close{1, number("-0.5"), "wrong"});
    CHECK(rig.events.back().kind == happened::cover_failed);
    CHECK(rig.events.back().cause.find("left to you to sell 198 BTCUSDT in h. By the old size `amount / 4`, it would "
                                       "have been to sell 0.5 BTCUSDT in h: wrong") != std::string::npos);
  }
  WHEN("it is removed, what cannot be placed is left to a person") {
    rig.ask(hedge_command::close{1, number("-0.5"), "halted"});
    rig.use({});
    rig.fill("q-1", "x", 3);
    rig.ask(hedge_command::close{1, number("-0.25"), "halted"});
    REQUIRE(rig.rows().size() == 1);
    rig.ask(hedge_command::close{1, number("-0.5"), "halted"});
    CHECK(rig.rows().empty());
    CHECK(rig.events.back().kind == happened::cover_failed);
    CHECK(rig.events.back().cause.find("sell 0.5 BTCUSDT in h: halted") != std::string::npos);
  }
}

SCENARIO("a log that has lost entries places nothing that it owes, and names the amount") {
  hedge_rig rig;
  rig.use({rule_of("amount")});
  rig.fill("q-1", "x", 10);
  rig.ask(hedge_command::cut{1, whole(-4)});
  WHEN("it was restored") {
    auto first = rig.next_of("a1", command::sign{});
    first.revision = consensus::restore_leap;
    rig.events = rig.state.apply(first).events;
    CHECK_FALSE(rig.state.order("q", "x").value().is_wanted);
  }
  WHEN("it was put back from a copy") {
    rig.write("q-2", orders::command::unwanted{77, std::string{orders::rollback_note}});
  }
  CHECK((rig.balance().owed.is_zero() && rig.balance().open.empty()));
  const auto alarm = std::ranges::find(rig.events, happened::cover_failed, &observe::event::kind);
  REQUIRE(alarm != rig.events.end());
  CHECK(alarm->cause.find("sell 10 BTCUSDT in h") != std::string::npos);
  CHECK(rig.state.tables().claim_of("h", "cover::1.1") != nullptr);
}

} // namespace cafnode::pool
