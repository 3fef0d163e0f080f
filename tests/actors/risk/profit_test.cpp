#include "actors/risk/contradictions.hpp"
#include "actors/risk/funding_shares.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

namespace cafnode::risk {

TEST_CASE_FIXTURE(holdings_rig, "linear profit is realised at the average cost, and a turn begins at its own price") {
  prices["LINEAR"] = "130";
  trade("LINEAR", "1", "100", "a", "2");
  trade("LINEAR", "3", "120");
  trade("LINEAR", "-2", "125", "a", "-0.5");
  CHECK(position().entry_price == dec("115"));
  CHECK(position().profit.realised == dec("20"));
  CHECK(position().profit.open == dec("30"));
  CHECK(view().profit.day == dec("48.5"));
  trade("LINEAR", "-5", "110");
  CHECK(position().entry_price == dec("110"));
  CHECK(position().profit.realised == dec("10"));
  CHECK(position().profit.open == dec("-60"));
}

TEST_CASE_FIXTURE(holdings_rig, "inverse profit is in the coin, and its entry price is the harmonic mean") {
  prices["INVERSE"] = "50000";
  trade("INVERSE", "1200", "40000");
  trade("INVERSE", "1200", "60000");
  CHECK(position().entry_price == dec("48000"));
  CHECK(position().currency == "BTC");
  CHECK(position().profit.open == dec("0.002"));
  CHECK(view().currency == "USD");
  CHECK(view().profit.open == dec("100"));
  CHECK(view().exposure.at(0).size == dec("0.048"));
}

TEST_CASE_FIXTURE(holdings_rig, "contracts count with their size") {
  prices["SWAP"] = "90";
  trade("SWAP", "-300", "100");
  CHECK(position().unit == "contracts");
  CHECK(position().profit.open == dec("30"));
  CHECK(position().value == dec("-270"));
}

TEST_CASE_FIXTURE(holdings_rig, "a spot fee in the base coin costs once") {
  prices["SPOT"] = "200";
  trade("SPOT", "10", "100", "a", "1", "BTC");
  CHECK(position().profit.fees == dec("100"));
  CHECK(position().profit.net == dec("800")); // nine coins for 1,000
}

TEST_CASE_FIXTURE(holdings_rig, "a sum without one of its prices or rates is unknown, and says what it lacks") {
  trade("LINEAR", "1", "100");
  CHECK(!view().profit.day);
  CHECK(view().missing.at(0) == "a mark price of LINEAR at x");
  prices["LINEAR"] = "110";
  CHECK(!view({.currency = "EUR"}).profit.day);
  CHECK(loss("EUR").gap.lacks == "a rate from USDT to EUR");
  prices["INVERSE"] = "99";
  CHECK(loss("USD").loss == dec("-9"));
}

TEST_CASE_FIXTURE(holdings_rig,
                  "without a stored price, a day begins at its first price, and a second price changes nothing") {
  trade("LINEAR", "2", "100", "a", "5");
  now_ms += day_ms;
  for (const auto* mark : {"150", "170"})
    book_command(pool().profits, pool().sizes, command::book_profit{"p", "LINEAR", now_ms, dec(mark)});
  prices["LINEAR"] = "140";
  CHECK(view().keys.at(0).profit.day == dec("-20"));
  CHECK(view().profit.net == dec("75"));
  trade("LINEAR", "-2", "130");
  prices.clear();
  CHECK(view().profit.day == dec("-40"));
  now_ms += day_ms;
  CHECK(view().profit.day == dec("0"));
}

TEST_CASE_FIXTURE(holdings_rig,
                  "a position that came without a fill has no cost until it is closed, but it has a day") {
  pool().sizes[{"LINEAR", ""}] = dec("5");
  prices["LINEAR"] = "90";
  trade("LINEAR", "-1", "100", "");
  CHECK(!position().entry_price);
  CHECK(!view().profit.open);
  CHECK(view().profit.day == dec("-40"));
  trade("LINEAR", "-5", "80", "");
  CHECK(position().entry_price == dec("80"));
  CHECK(!position().is_exact);
}

TEST_CASE_FIXTURE(holdings_rig, "a position that is set to zero counts as closed at the next price") {
  trade("LINEAR", "2", "100", "");
  pool().sizes[{"LINEAR", ""}] = {};
  CHECK(!view().profit.net);
  book_command(pool().profits, pool().sizes, command::book_profit{"p", "LINEAR", now_ms, dec("60")});
  CHECK(view().profit.day == dec("-80"));
}

TEST_CASE_FIXTURE(holdings_rig, "only its own stop-losses of the closing side protect a key's position") {
  trade("LINEAR", "5", "100");
  pool().orders = {{"a", "LINEAR", venues::side::sell, dec("2"), "stop", true, true},
                   {"a", "LINEAR", venues::side::sell, dec("5"), "take", true, false},
                   {"a", "LINEAR", venues::side::buy, dec("5"), "wrong", true, true},
                   {"b", "LINEAR", venues::side::sell, dec("9"), "other", true, true}};
  CHECK(view().keys.at(0).positions.at(0).protected_size == dec("2"));
  CHECK(position().protected_size == dec("5"));
}

TEST_CASE_FIXTURE(holdings_rig, "funding goes once to those who held the position when it was paid") {
  trade("LINEAR", "1", "100", "a");
  trade("LINEAR", "9", "100", "b");
  pool().outside["LINEAR"] = dec("4");
  orders::told_fill later;
  later.id = "late@b";
  later.instrument = "LINEAR";
  later.what.amount = dec("6");
  later.what.at_ms = now_ms + 2;
  const auto shares = funding_shares(held, "x/main", {"1", "LINEAR", "USDT", dec("-16"), now_ms + 1}, {{"p", later}});
  book_command(pool().profits, pool().sizes, shares.at(0));
  book_command(pool().profits, pool().sizes, shares.at(0));
  CHECK(view().profit.funding == dec("-8"));
  CHECK(view({"a"}).profit.funding == dec("-2"));
  CHECK(view({"b"}).profit.funding == dec("-6"));
}

TEST_CASE_FIXTURE(holdings_rig, "a full profit book forgets closed positions only") {
  trade("0", "1", "100", "");
  for (std::size_t each = 1; each < profit_rows_max + 10; ++each)
    for (const auto* amount : {"1", "-1"})
      trade(std::to_string(each), amount, "100", "");
  CHECK(pool().profits.rows.size() == profit_rows_max);
  CHECK(pool().profits.funded_ms.size() == profit_rows_max);
  CHECK(pool().profits.rows.contains({"0", ""}));
}

TEST_CASE_FIXTURE(holdings_rig, "a full profit book with contracts keeps what was closed today or yesterday") {
  const auto close_many = [this](const std::string& prefix, std::size_t count) {
    for (std::size_t number = 0; number < count; ++number)
      for (const auto* amount : {"1", "-1"})
        trade(prefix + std::to_string(number), amount, "100", "");
  };
  trade("open", "1", "100", "");
  pool().profits.values.contracts["open"] = {};
  close_many("first", profit_rows_max);
  now_ms += day_ms;
  close_many("second", 200);
  CHECK(pool().profits.rows.size() == profit_rows_max + 201);
  now_ms += day_ms;
  close_many("third", 200);
  CHECK(pool().profits.rows.size() < profit_rows_max + 64);
  for (const auto* instrument : {"open", "second0", "third0"})
    CHECK(pool().profits.rows.contains({instrument, ""}));
}

TEST_CASE_FIXTURE(holdings_rig, "a liquidation counts at once at its own price, and setting the position keeps that") {
  trade("LINEAR", "2", "100");
  liquidate("-2", "60");
  CHECK(view({"a"}).profit.day == dec("-84")); // without any mark price
  CHECK(!view().exposure.at(0).is_certain);
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "90");
  CHECK(view().profit.day == dec("-74"));
  set("", "1");
  CHECK(view().profit.net == dec("-74"));
  CHECK(position().entry_price == dec("90"));
  CHECK(position().is_exact);
}

TEST_CASE_FIXTURE(holdings_rig, "a liquidation is divided by size, until an operator divides it in another way") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "2", "100", "a");
  trade("LINEAR", "6", "100", "b");
  trade("LINEAR", "-1", "100", "short");
  liquidate("-2", "60");
  CHECK(view({"a"}).profit.day == dec("-21"));
  CHECK(view({"b"}).profit.day == dec("-63"));
  CHECK(view({"short"}).profit.day == dec("0"));
  set("a", "0");
  set("b", "6");
  CHECK(view({"a"}).profit.day == dec("-81"));
  CHECK(view({"b"}).profit.day == dec("-3"));
}

TEST_CASE_FIXTURE(holdings_rig, "a liquidation costs only what was held then, and only on its own day") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "2", "100");
  liquidate("-2", "50", 1);
  CHECK(view().profit.net == dec("0"));
  SUBCASE("found at once") {
    liquidate("-8", "60");
    now_ms += day_ms;
  }
  SUBCASE("found on the next day") {
    now_ms += day_ms;
    book_command(pool().profits, pool().sizes, command::book_profit{"p", "LINEAR", now_ms, dec("90")});
    liquidate("-8", "60", day_ms);
  }
  CHECK(view().profit.net == dec("-81"));
  CHECK(view().profit.day == dec("0"));
}

TEST_CASE_FIXTURE(holdings_rig, "a stop protects no more than its account holds on that side") {
  trade("LINEAR", "5", "100", "a");
  trade("LINEAR", "-2", "100", "b");
  pool().orders = {{"a", "LINEAR", venues::side::sell, dec("5"), "long", true, true},
                   {"b", "LINEAR", venues::side::buy, dec("2"), "short", true, true}};
  CHECK(view().keys.at(0).positions.at(0).protected_size == dec("3"));
  CHECK(view().keys.at(1).positions.at(0).protected_size == dec("0"));
  pool().outside["LINEAR"] = dec("9");
  CHECK(view().keys.at(0).positions.at(0).protected_size == dec("5"));
}

TEST_CASE_FIXTURE(holdings_rig, "a rate comes from another exchange only while the position's own has no price") {
  held.tables["w"] = held.tables["x"];
  std::map<std::string, figure> at{{"w", dec("101")}, {"x", dec("100")}};
  const auto converted = [&] {
    return rate_table{held.tables}.convert(
        dec("2"), "BTC", "USD", "x", [&at](const std::string& exchange, const std::string&) { return at[exchange]; });
  };
  CHECK(converted() == dec("200"));
  at.erase("x");
  CHECK(converted() == dec("202"));
  at.clear();
  CHECK(!converted());
}

TEST_CASE_FIXTURE(holdings_rig, "the exposure says that it leaves an option out") {
  pool().listed["LINEAR"].kind = "option";
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "100");
  CHECK(view().missing == std::vector<std::string>{"the delta of LINEAR in p, which the exposure leaves out"});
}

TEST_CASE_FIXTURE(holdings_rig, "a position that is set away from its pool, its keys or the exchange is contradicted") {
  trade("LINEAR", "2", "100");
  auto seen = view();
  const auto count = [&seen](const char* scope, const char* size) {
    return contradictions(seen, {scope, "p", "LINEAR", dec(size)}).size();
  };
  CHECK((count("key:a", "-2") == 1 && count("key:a", "0") == 1 && count("pool:p", "0") == 1));
  auto& stated = seen.accounts.at(0).report.positions.emplace_back();
  stated.instrument = "LINEAR";
  stated.size = dec("2");
  CHECK((count("pool:p", "0") == 2 && count("pool:p", "2") == 0 && count("key:a", "2") == 0));
  liquidate("-2", "60");
  seen = view();
  CHECK((count("key:a", "0") == 0 && count("pool:p", "0") == 0));
}

TEST_CASE_FIXTURE(holdings_rig, "a stop does not protect what was liquidated") {
  trade("LINEAR", "5", "100");
  pool().orders = {{"a", "LINEAR", venues::side::sell, dec("5"), "stop", true, true}};
  liquidate("-3", "60");
  CHECK(view().keys.at(0).positions.at(0).protected_size == dec("2"));
}

} // namespace cafnode::risk
