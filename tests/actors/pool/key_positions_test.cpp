// The position of a key in each pool: its limit, fees, liquidations and corrections.
#include "actors/orders/transfers.hpp"
#include "actors/risk/risk_board.hpp"
#include "tests/actors/pool/strategy_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

using risk::position_cause;

/// The key "maker" may hold 150 in the account of the pool "q", and as much in another account with the pool "h".
struct two_pool_rig : strategy_rig {
  explicit two_pool_rig(std::string account = "deribit/other") {
    auto other = spec;
    other.name = "h";
    other.account = std::move(account);
    other.count = 1;
    other.identity = 2;
    for (const auto& [node, report] : up)
      say(node, command::offer{{spec, other}});
    pass(3s);
    rule(risk::command::set_limits{"key:maker", {}, {.position = whole(150)}});
  }

  std::string_view place(const std::string& connection, std::string_view id, std::int64_t amount,
                         bool is_reduce_only = false) {
    auto wanted = keyed(id, std::abs(amount));
    wanted.terms.side = amount > 0 ? venues::side::buy : venues::side::sell;
    wanted.terms.reduce_only = wanted.evidence->is_reducing = is_reduce_only;
    const auto kept = write(connection, wanted).kept.at(0);
    return kept.over_limit ? to_string(kept.over_limit->reason) : kept.refused.empty() ? "passes" : "taken";
  }

  /// A whole order, with a fee of so many coins.
  void trade(const std::string& connection, std::string_view id, std::int64_t amount, std::int64_t base_fee = 0) {
    REQUIRE(place(connection, id, amount) == "passes");
    const auto one = state.order(row(connection).pool, orders::keyed_id(id, "maker")).value();
    auto traded = trade_of(one, std::abs(amount));
    traded.fill.fee = whole(base_fee != 0 ? base_fee : 7);
    traded.fill.is_fee_in_base = base_fee != 0;
    write(connection, traded);
    auto report = one.latest().report;
    report.order_id = report.label;
    report.state = venues::order_state::filled;
    report.filled = report.amount;
    report.lacks = 0;
    write(connection, orders::command::reported{report});
  }

  static risk::command::position_moved moved(std::string id, position_cause cause = position_cause::liquidation) {
    return {"deribit/main", "BTC", cause, std::move(id), whole(-100), 5'000, 9'000, {"q"}};
  }

  std::string set(std::int64_t size, std::int64_t was, risk::read_version read = {}) {
    return rule(risk::command::set_position{"key:maker", "q", "BTC", whole(size), whole(was), "ann", "why", 1, read})
        .ruled.at(0)
        .second;
  }

  [[nodiscard]] base::numeric shown(std::string_view pool) const {
    return state.stream()->position_of("maker", pool, "BTC");
  }

  [[nodiscard]] bool is_restricted() const {
    return risk::restriction(state.tables().rules, "maker", "q", "BTC") != nullptr;
  }
};

struct one_account_rig : two_pool_rig {
  one_account_rig() : two_pool_rig{"deribit/main"} {}
};

} // namespace

TEST_CASE_FIXTURE(one_account_rig, "the pools of one account share a key's position limit") {
  trade("q-1", "long", 100);
  CHECK(place("h-1", "beyond", 51) == "limit_position");
  CHECK(place("h-1", "within", 50) == "passes");
  restart_from_checkpoint();
  CHECK(place("q-2", "more", 1) == "limit_position");
  CHECK(place("h-1", "turn", -250) == "passes");
}

TEST_CASE_FIXTURE(one_account_rig, "an uncertain position makes the key reduce-only in the account's other pools") {
  trade("q-1", "long", 100);
  rule(moved("t1"));
  CHECK(place("h-1", "early", 1) == "halted");
  CHECK(set(0, 100).empty());
  CHECK(place("h-1", "later", 150) == "passes");
}

TEST_CASE_FIXTURE(two_pool_rig, "of two first orders in different units, the log takes the one that it has first") {
  const auto place_in = [this](const std::string& connection, std::string_view id, std::string currency) {
    auto wanted = keyed(id, 1);
    wanted.evidence = {.at_ms = 1'000, .amount_currency = std::move(currency), .value_currency = "USD"};
    return !write(connection, wanted).kept.at(0).over_limit;
  };
  CHECK(place_in("q-1", "dollars", "USD"));
  restart_from_checkpoint();
  CHECK_FALSE(place_in("q-2", "coins", "BTC"));
}

TEST_CASE_FIXTURE(two_pool_rig, "a key has a position and a limit in each account") {
  trade("q-1", "long", 100);
  trade("h-1", "short", -100);
  CHECK(last_event().order.connection == "h-1");
  SUBCASE("at once") {}
  SUBCASE("after a checkpoint") {
    restart_from_checkpoint();
  }
  CHECK(shown("q") == whole(100));
  CHECK(shown("h") == whole(-100));
  CHECK(place("q-2", "longer", 100) == "limit_position");
  CHECK(place("h-1", "shorter", -100) == "limit_position");
  CHECK(place("h-1", "turn", 250) == "passes");
}

TEST_CASE_FIXTURE(two_pool_rig, "a pool takes over another's positions once, with their doubts and their profits") {
  trade("q-1", "long", 100);
  bool is_liquidated = false;
  SUBCASE("as they are") {}
  SUBCASE("after a liquidation") {
    is_liquidated = true;
    rule(moved("t1"));
  }
  const risk::command::pool_replaced replaced{"deribit/main", "q", "h", 1};
  CHECK(rule(replaced).events.empty()); // "q" is still configured
  const auto other = state.tables().pools.at("h").spec;
  for (const auto& [node, report] : up)
    say(node, command::offer{{other}});
  pass(5s);
  REQUIRE(state.tables().pools.at("q").spec.count == 0);
  CHECK(rule(replaced).events.at(0).kind == "positions_moved");
  CHECK(rule(replaced).events.empty());
  restart_from_checkpoint();
  CHECK((shown("q").is_zero() && state.position_of("q", "BTC").is_zero()));
  CHECK((shown("h") == whole(100) && state.position_of("h", "BTC") == whole(100)));
  const auto transfers = orders::transfers_after(*state.records(), 0, 10);
  REQUIRE(transfers.size() == 2);
  CHECK((transfers[0].holder == orders::share_holder{"h", "maker", "BTC"} && transfers[0].change == whole(100)));
  CHECK((transfers[1].holder == orders::share_holder{"q", "maker", "BTC"} && transfers[1].change == whole(-100)));
  CHECK(state.tables().pools.at("q").profits.rows.empty());
  CHECK(state.tables().pools.at("h").profits.rows.at({"BTC", "maker"}).total.size == whole(100));
  CHECK(place("h-1", "more", 100) == (is_liquidated ? "halted" : "limit_position"));
  CHECK_FALSE(is_restricted());
}

TEST_CASE_FIXTURE(two_pool_rig, "the id of a key is one order over all pools") {
  CHECK(place("q-1", "leg", 10) == "passes");
  CHECK(place("h-1", "leg", 10) == "taken");
  CHECK_FALSE(state.order("h", orders::keyed_id("leg", "maker")));
  write("q-1", order("of-a-user"));
  CHECK(write("h-1", order("of-a-user")).kept.at(0).refused.empty());
}

TEST_CASE_FIXTURE(two_pool_rig, "a fee in the base coin lowers the position, and no other fee does") {
  trade("q-1", "in", 100, 1);
  CHECK(state.stream()->fills("maker").back()->fill->position == whole(99));
  trade("q-1", "out", -49);
  restart_from_checkpoint();
  CHECK(shown("q") == whole(50));
  CHECK(state.position_of("q", "BTC") == whole(50));
  CHECK(place("q-1", "again", 100) == "passes");
}

TEST_CASE_FIXTURE(two_pool_rig, "a liquidation leaves a limited position reduce-only until it is set") {
  trade("q-1", "long", 100);
  rest("q-2", "bid", 10);
  CHECK(rule(moved("t1")).cancelled.size() == 1);
  CHECK(told(risk::happened::position_uncertain) == 2); // the key's and the pool's
  restart_from_checkpoint();
  CHECK(place("q-1", "short", -200) == "halted");
  CHECK(place("h-1", "elsewhere", 10) == "passes");
  CHECK(write("q-1", order("the pool has no limit")).kept.at(0).refused.empty());
  CHECK(set(0, 100).find("a fill may be on its way") != std::string::npos);
  write("q-2", report_of("bid", venues::order_state::cancelled));
  CHECK(set(0, 100).empty());
  CHECK(events.back().cause == "BTC in q is set from 100 to 0 by ann: why");
  rule(moved("t1")); // as another connection reports it
  restart_from_checkpoint();
  CHECK(shown("q").is_zero());
  CHECK(place("q-1", "too short", -200) == "limit_position");
  trade("q-1", "long again", 150);
  CHECK(shown("q") == whole(150));
}

TEST_CASE_FIXTURE(two_pool_rig, "an uncertain position restricts only while a limit rests on it") {
  trade("q-1", "long", 100);
  rule(moved("t1"));
  CHECK(place("q-1", "exit", -100, true) == "passes");
  rule(risk::command::set_limits{.scope = "key:maker", .clears = true});
  CHECK(place("q-1", "free", 10) == "passes");
  CHECK(rule(risk::command::set_limits{"pool:q", {}, {.position = whole(500)}}).cancelled.size() == 1);
  CHECK(write("q-1", order("of-a-user")).kept.at(0).over_limit.value().reason == venues::refusal_reason::halted);
}

TEST_CASE_FIXTURE(two_pool_rig, "a flat key is uncertain only if it has traded since the liquidation") {
  trade("q-1", "long", 100);
  trade("q-1", "flat", -100);
  rule(moved("t1"));
  CHECK_FALSE(is_restricted());
  auto late = moved("t2");
  late.holders = {{"key:maker", "q"}};
  rule(late);
  CHECK(is_restricted());
}

TEST_CASE_FIXTURE(two_pool_rig, "a position is not set across a fill or a liquidation that its sender has not seen") {
  trade("q-1", "long", 100);
  const auto read = state.tables().rules.version();
  CHECK(set(0, 90, read).find("is 100 by now, not 90") != std::string::npos);
  rule(moved("t1"));
  CHECK(set(50, 100, read) == risk::crossed_text("key:maker"));
  CHECK(is_restricted());
  CHECK(shown("q") == whole(100));
}

TEST_CASE_FIXTURE(two_pool_rig, "a difference that each node finds counts once, and a later one of that size again") {
  trade("q-1", "long", 100);
  auto found = moved({}, position_cause::difference);
  rule(found);
  REQUIRE(set(20, 100).empty());
  found.at_ms += 30'000;
  rule(found);
  CHECK_FALSE(is_restricted());
  found.since_ms = 9'000;
  rule(found);
  CHECK(is_restricted());
}

TEST_CASE_FIXTURE(two_pool_rig, "an expiry ends the position, its correction and its doubt, in its own pool") {
  trade("q-1", "long", 100);
  trade("h-1", "short", -100);
  REQUIRE(set(20, 100).empty());
  rule(moved("t1", position_cause::settlement));
  write("q-1", orders::command::expired{"BTC"});
  rule(moved("expiry", position_cause::expiry));
  CHECK_FALSE(is_restricted());
  CHECK(shown("h") == whole(-100));
  restart_from_checkpoint();
  CHECK(shown("q").is_zero());
}

TEST_CASE("without room for an uncertain position, its scope is made reduce-only") {
  risk::rule_book rules;
  rules.apply(risk::command::set_limits{"pool:q", {}, {.position = whole(1)}}, "n");
  auto what = two_pool_rig::moved({});
  what.holders = {{"pool:q", "q"}};
  for (std::size_t count = 0; count <= risk::position_book::rows_max; ++count) {
    REQUIRE(rules.halts().empty());
    what.id = what.instrument = std::to_string(count);
    rules.apply(what, "n");
  }
  CHECK(rules.positions().rows().size() == risk::position_book::rows_max);
  CHECK(rules.halts().at("pool:q").mode == risk::halt_mode::reduce_only);
}

TEST_CASE("positions that need neither a correction nor an operator are kept only up to a bound") {
  risk::position_book book;
  auto what = two_pool_rig::moved({}, position_cause::expiry);
  for (std::size_t count = 0; count < 2 * risk::position_book::plain_rows_max; ++count) {
    what.instrument = std::to_string(count);
    what.at_ms += std::chrono::milliseconds{24h}.count();
    book.mark({"key:maker", "q"}, what);
  }
  CHECK(book.rows().size() == risk::position_book::plain_rows_max + 1); // beside the latest expiry
  CHECK(book.find("key:maker", "q", what.instrument) != nullptr);
}

TEST_CASE("every row of a chain's expiry is kept to be told, until the next day's") {
  risk::position_book book;
  auto what = two_pool_rig::moved({}, position_cause::expiry);
  for (const std::string day : {"1JAN", "2JAN", "3JAN"}) {
    what.at_ms += std::chrono::milliseconds{24h}.count();
    for (int strike = 0; strike < 500; ++strike) {
      what.instrument = day + std::to_string(strike);
      REQUIRE(book.mark({"key:maker", "q"}, what));
    }
    CHECK(book.find("key:maker", "q", day + "0") != nullptr);
    CHECK(book.rows().size() <= 500 + risk::position_book::plain_rows_max);
  }
}

TEST_CASE("reports that wait for the log are bounded, and no instrument is left out") {
  risk::risk_board board;
  auto what = two_pool_rig::moved("t");
  for (std::size_t count = 0; count < 2 * risk::risk_board::reports_max; ++count)
    board.report_position(what);
  what.instrument = "ETH";
  board.report_position(what);
  board.drop_position_reports(risk::risk_board::reports_max);
  REQUIRE(board.position_reports().size() == 1);
  CHECK(board.position_reports().front().instrument == "ETH");
}

TEST_CASE("each connection's report of an expiry waits for the log once, however long the chain is") {
  risk::risk_board board;
  constexpr auto options = 2 * risk::risk_board::reports_max;
  for (const auto* id : {"expiry at q-1", "expiry at q-2", "expiry at q-2"})
    for (std::size_t option = 0; option < options; ++option)
      board.report_position({"deribit/main", std::to_string(option), risk::position_cause::expiry, id});
  CHECK(board.position_reports().size() == 2 * options);
}

TEST_CASE_FIXTURE(two_pool_rig, "a liquidation that each connection reports is booked once, and a checkpoint has it") {
  trade("q-1", "long", 100);
  const auto booked = [this] { return state.tables().pools.at("q").profits.rows.at({"BTC", "maker"}); };
  auto forced = moved("t1");
  forced.change = whole(-40);
  forced.at_ms = booked().since_ms;
  forced.price = booked().last_price - whole(2);
  rule(forced);
  rule(forced);
  restart_from_checkpoint();
  CHECK(booked().total.realised.linear == whole(-80));
  CHECK(booked().forced.share == whole(-40));
  rule(moved("expiry", position_cause::expiry));
  CHECK(booked().forced.share.is_zero());
}

TEST_CASE_FIXTURE(two_pool_rig, "a position is set beside a protective stop only while that is known to wait") {
  trade("q-1", "long", 100);
  auto stop = keyed("stop", 100);
  stop.terms.side = venues::side::sell;
  stop.terms.reduce_only = stop.terms.is_protective = true;
  stop.terms.trigger = venues::trigger{whole(5)};
  write("q-1", stop);
  CHECK(!set(90, 100).empty());
  write("q-1", report_of("stop", venues::order_state::untriggered));
  CHECK(set(90, 100).empty());
  write("q-1", orders::command::lost{});
  CHECK(!set(80, 90).empty());
}

} // namespace cafnode::pool
