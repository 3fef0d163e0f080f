#include "actors/orders/ledger_archive.hpp"
#include "actors/risk/cancel_counts.hpp"
#include "actors/risk/limit_cache.hpp"
#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

namespace {

struct check_fixture {
  rule_book rules = book_with_lease();
  rate_meters rates;
  orders::exposure of_key, of_pool;
  orders::ledger book = orders::make_ledger({"q-1", "pool", 64, ".-", 1}, {});

  static orders::command::place order(std::string_view amount, std::string_view price = "100") {
    orders::command::place made{"bid@maker", {}, 0, 0, {"maker", 1}, {{1'000, dec("100")}}};
    made.terms.instrument = "BTC";
    made.terms.amount = dec(amount);
    made.terms.price = dec(price);
    return made;
  }

  static checked_request buy(std::string_view amount, std::string_view price = "100") {
    return placing("q", order(amount, price));
  }

  static checked_request sell(std::string_view amount, std::string_view price = "100") {
    auto made = buy(amount, price);
    made.terms.side = venues::side::sell;
    return made;
  }

  void limit(instrument_limits limits, std::string scope = "key:maker") {
    accept(rules, command::set_limits{std::move(scope), {}, limits});
  }

  /// The word of the refusal, or "passes".
  std::string check(const checked_request& request) {
    const auto refused = check_all(
        rules, request, [this](auto key, auto) { return key.empty() ? of_pool : of_key; }, rates);
    return refused ? std::string{to_string(refused->reason)} : "passes";
  }
};

} // namespace

TEST_CASE_FIXTURE(check_fixture, "an order needs a key that may trade in its pool, and a lease that lasts") {
  auto request = buy("1");
  CHECK(check(request) == "passes");
  request.origin.lease = 0;
  CHECK(check(request) == "lease_ended");
  request.origin.lease = 2;
  CHECK(check(request) == "lease_ended");
  accept(rules, command::create_key{{.name = "free", .pools = {"q"}, .lease_ms = 0}});
  accept(rules, command::create_key{{.name = "viewer", .may_trade = false, .lease_ms = 0}});
  request.origin = {"viewer"};
  CHECK(check(request) == "not_permitted");
  request.origin = {"free"};
  CHECK(check(request) == "passes");
  request.pool = "other";
  CHECK(check(request) == "not_permitted");
  accept(rules, command::revoke_key{"maker"});
  CHECK(check(buy("1")) == "not_permitted");
}

TEST_CASE_FIXTURE(check_fixture, "a limit measures only the orders that are in its unit") {
  const auto in = [](std::string currency, std::string_view unit_size, std::string_view amount) {
    auto request = buy(amount);
    request.evidence = {.unit_size = dec(unit_size), .amount_currency = std::move(currency), .value_currency = "USD"};
    return request;
  };
  SUBCASE("a stated unit counts the size of a contract") {
    limit({.position = dec("0.5"), .position_unit = {"BTC"}});
    CHECK(check(in("BTC", "0", "0.5")) == "passes");
    CHECK(check(in("BTC", "0.01", "50")) == "passes");
    CHECK(check(in("BTC", "0.01", "51")) == "limit_position");
    CHECK(check(in("ETH", "0", "0.1")) == "limit_position");
    CHECK(is_refused(rules, command::set_limits{"key:maker", {}, {.position = dec("50")}}));
  }
  SUBCASE("a bare number gets the unit of its first order, and keeps it") {
    limit({.amount = dec("100")});
    accept(rules, units_to_bind(rules, in("USD", "100", "1")).value_or(command::bind_units{}));
    limit({.amount = dec("200")});
    CHECK_FALSE(units_to_bind(rules, in("BTC", "0", "1")));
    CHECK(check(in("USDT", "100", "200")) == "passes");
    CHECK(check(in("USD", "10", "1")) == "limit_amount");
    auto other = in("BTC", "0", "1");
    CHECK(check_prices(rules, other)
              .value_or(risk_refusal{})
              .text.contains("`cafctl limit set --key maker --instrument BTC --max-amount NUMBER`"));
    accept(rules, command::set_limits{"key:maker", "BTC", {.amount = dec("1")}});
    CHECK(check(other) == "passes");
  }
  SUBCASE("an order that reduces passes a limit that cannot measure it") {
    limit({.amount = dec("1"), .value = dec("1"), .amount_unit = {"USD"}, .value_unit = {"BTC"}});
    auto exit = in("BTC", "0", "5");
    CHECK(check(exit) == "limit_amount");
    exit.evidence = {.is_reducing = true, .amount_currency = "BTC", .value_currency = "USD"};
    CHECK(check(exit) == "passes");
  }
  SUBCASE("without the instrument list no unit is known") {
    limit({.position = dec("100")});
    auto request = buy("1");
    request.evidence = evidence_of(nullptr);
    CHECK(check(request) == "no_instrument_data");
  }
}

TEST_CASE_FIXTURE(check_fixture, "a spread does not get round the position limit of its leg") {
  auto spread = buy("5");
  spread.terms.instrument = "BTC-FS-27DEC24_PERP";
  accept(rules, command::set_limits{"key:maker", "BTC-PERPETUAL", {.amount = dec("1")}});
  CHECK(check(spread) == "passes");
  accept(rules, command::set_limits{"key:maker", "BTC-PERPETUAL", {.position = dec("1")}});
  CHECK(check(spread) == "limit_position");
  accept(rules, command::set_limits{"key:maker", spread.terms.instrument, {.position = dec("5")}});
  CHECK(check(spread) == "passes");
}

TEST_CASE_FIXTURE(check_fixture, "a key without pools gets those of the moment, and follows a rename") {
  accept(rules, command::create_key{{.name = "named", .pools = {"q"}}});
  accept(rules, command::create_key{{.name = "viewer", .may_trade = false}});
  accept(rules, command::bind_pools{{"q", "r"}});
  accept(rules, command::bind_pools{{"added", "q", "r"}});
  CHECK(rules.keys().at("maker").pools == std::vector<std::string>{"q", "r"});
  CHECK(rules.keys().at("viewer").pools.empty());
  accept(rules, command::pool_replaced{"x/main", "q", "r"});
  CHECK(rules.keys().at("maker").pools == std::vector<std::string>{"r"});
  CHECK(rules.keys().at("named").pools == std::vector<std::string>{"q"});
}

TEST_CASE_FIXTURE(check_fixture, "limits that were looked up hold only for their rules, key and instrument") {
  accept(rules, command::set_limits{"key:maker", "BTC", {.amount = dec("5")}});
  const auto before = std::make_shared<const rule_book>(rules);
  limit_cache cache;
  auto request = buy("6");
  const auto first = request.resolved = cache.of(before, request);
  CHECK(check_prices(*before, request));
  CHECK(cache.of(before, request) == first);
  accept(rules, command::set_limits{"key:maker", "BTC", {.amount = dec("7")}});
  CHECK(check(request) == "passes");
  auto other = request;
  other.origin.key = "other";
  CHECK(cache.of(before, other)->scopes[0].scope == nullptr);
  other = request;
  for (std::size_t each = 0; each < limit_cache::entries_max; ++each) {
    other.terms.instrument = std::to_string(each);
    REQUIRE_FALSE(cache.of(before, other)->scopes[0].limits.amount);
  }
  CHECK(cache.of(before, request) != first); // the cache was full
  CHECK(cache.of(std::make_shared<const rule_book>(rules), request)->scopes[0].limits.amount == dec("7"));
}

TEST_CASE_FIXTURE(check_fixture, "a halt stops its scope, and a reduce-only halt lets reduce-only orders pass") {
  auto reducing = buy("1");
  reducing.terms.reduce_only = true;
  accept(rules, command::halt{"pool:other"});
  for (const auto* scope : {"all", "pool:q", "key:maker"}) {
    CHECK(check(buy("1")) == "passes");
    accept(rules, command::halt{scope, {halt_mode::reduce_only}});
    CHECK(check(buy("1")) == "halted");
    CHECK(check(reducing) == "passes");
    accept(rules, command::halt{scope, {halt_mode::halted, true}});
    CHECK(check(reducing) == "halted");
    accept(rules, command::resume{scope});
  }
}

TEST_CASE_FIXTURE(check_fixture, "the key's and the pool's amount both hold, up to the limit itself") {
  limit({dec("10")});
  CHECK(check(buy("10")) == "passes");
  CHECK(check(buy("10.00000001")) == "limit_amount");
  limit({dec("5")}, "pool:q");
  CHECK(check(buy("6")) == "limit_amount");
}

TEST_CASE_FIXTURE(check_fixture, "a hedge order is held to halts and to its pool's limits") {
  auto hedge = order("10");
  hedge.terms.purpose = orders::purpose::hedge;
  hedge.origin = {};
  limit({dec("5")}, "pool:q");
  auto request = placing("q", hedge);
  CHECK(check(request) == "limit_amount");
  accept(rules, command::halt{"all"});
  CHECK(check(request) == "halted");
}

TEST_CASE_FIXTURE(check_fixture, "without its contract size an order has no value, and passes only if it reduces") {
  auto request = buy("1");
  request.evidence = evidence_of(nullptr);
  limit({.value = dec("1000")});
  CHECK(check(request) == "no_instrument_data");
  request.terms.price = dec("2000");
  request.evidence->is_reducing = true;
  CHECK(check(request) == "passes");
  request.evidence.reset();
  CHECK(check(request) == "no_instrument_data");
}

TEST_CASE("only a spread has a mark price of zero or below") {
  venues::instrument_rules listed;
  CHECK(valid_mark(dec("0.1"), nullptr) == dec("0.1"));
  CHECK_FALSE(valid_mark(dec("0"), &listed));
  CHECK_FALSE(valid_mark(dec("-1"), nullptr));
  listed.is_spread = true;
  CHECK(valid_mark(dec("-1"), &listed) == dec("-1"));
}

TEST_CASE_FIXTURE(check_fixture,
                  "contracts are valued by what they stand for, and other limits count them as they are") {
  limit({.amount = dec("20"), .value = dec("1000")});
  const auto contracts = [](std::string_view amount, std::string_view unit_size, bool is_inverse) {
    auto made = buy(amount, "50000");
    made.evidence = {1'000, {}, is_inverse, dec(unit_size)};
    return made;
  };
  CHECK(check(contracts("2", "0.01", false)) == "passes");
  CHECK(check(contracts("2.01", "0.01", false)) == "limit_value");
  CHECK(check(contracts("10", "100", true)) == "passes");
  CHECK(check(contracts("10.1", "100", true)) == "limit_value");
  CHECK(check(contracts("21", "0.0001", false)) == "limit_amount");
}

TEST_CASE_FIXTURE(check_fixture, "an order's value is exact when its coins are too many for a number") {
  limit({.value = dec("1000000000")});
  const auto contracts = [](std::string_view amount) {
    auto made = buy(amount, "0.000000000001");
    made.evidence = {1'000, {}, false, dec("10000000")};
    return made;
  };
  CHECK(check(contracts("100000000000000")) == "passes");
  CHECK(check(contracts("100000000000001")) == "limit_value");
}

TEST_CASE_FIXTURE(check_fixture, "an order is valued at the worst price that it may get") {
  limit({.value = dec("1000")});
  CHECK(check(buy("20", "50")) == "passes");
  CHECK(check(buy("20", "50.00000001")) == "limit_value");
  CHECK(check(sell("20", "1")) == "limit_value"); // it trades near the mark price
  CHECK(check(buy("90000000000", "90000000000")) == "limit_value");
  auto market = buy("11", "0");
  market.terms.kind = venues::order_kind::market;
  CHECK(check(market) == "limit_value");
  auto inverse = sell("1000", "60000");
  inverse.evidence = {1'000, {}, true};
  CHECK(check(inverse) == "passes");
  CHECK_FALSE(needs_mark(rules, inverse));
  CHECK_FALSE(needs_mark(rules, buy("1")));
  CHECK(needs_mark(rules, sell("1")));
}

TEST_CASE_FIXTURE(check_fixture,
                  "a collar holds on both sides, needs a mark price, and lets a market order only reduce") {
  limit({.collar = dec("2.5")});
  CHECK(check(buy("1", "102.5")) == "passes");
  CHECK(check(buy("1", "102.50000001")) == "limit_collar");
  CHECK(check(buy("1", "97.49999999")) == "limit_collar");
  auto request = buy("1");
  request.evidence.reset();
  CHECK(check(request) == "stale_mark");
  request.terms.kind = venues::order_kind::market;
  CHECK(check(request) == "limit_collar");
  request.terms.reduce_only = true;
  CHECK(check(request) == "passes");
}

TEST_CASE_FIXTURE(check_fixture, "a position counts the open orders of the same side only") {
  limit({.position = dec("10")});
  of_key = {dec("4"), dec("3"), dec("5")};
  CHECK(check(buy("3")) == "passes");
  CHECK(check(buy("4")) == "limit_position");
  CHECK(check(sell("9")) == "passes");
  CHECK(check(sell("10")) == "limit_position");
  limit({.position = dec("20")}, "pool:q");
  of_pool.position = dec("19");
  CHECK(check(buy("2")) == "limit_position");
}

TEST_CASE_FIXTURE(check_fixture, "an edit counts by what it adds, and may shrink an order above the position") {
  const auto label = book.apply(order("8")).label;
  of_key = book.exposure_of("maker", "BTC");
  const auto edit = [&](std::string_view amount) {
    return check(request_in("q", book, orders::command::edit{label, {dec(amount), dec("100")}}).value());
  };
  limit({.position = dec("10")});
  CHECK(edit("10") == "passes");
  CHECK(edit("11") == "limit_position");
  limit({.position = dec("5")});
  CHECK(edit("7") == "passes");
  CHECK(check(request_in("q", book, orders::command::place_again{1}).value()) == "limit_position");
  CHECK_FALSE(request_in("q", book, orders::command::place_again{2}));
  CHECK_FALSE(request_in("q", book, orders::command::unwanted{1, {}}));
}

TEST_CASE_FIXTURE(check_fixture, "the rate counts what passes, and no restores") {
  accept(rules, command::set_limits{"key:maker", {}, {dec("5")}, 2});
  accept(rules, command::set_limits{"pool:q", {}, {}, 1});
  auto restore = buy("1");
  restore.kind = request_kind::restore;
  CHECK(check(buy("6")) == "limit_amount");
  CHECK(check(restore) == "passes");
  CHECK(check(buy("1")) == "passes");
  CHECK(check(buy("1")) == "limit_rate");
  CHECK(check(restore) == "passes");
  CHECK(rates.left("key:maker", 2, 1'000) == 1);
}

TEST_CASE_FIXTURE(check_fixture,
                  "resting orders are forbidden by a halt that does not keep them, or their lease's end") {
  auto users = order("1");
  users.id = "plain";
  users.origin = {};
  book.apply(order("1"));
  book.apply(users);
  limit({dec("0.5")});
  accept(rules, command::halt{"all", {halt_mode::halted, true}});
  CHECK(forbidden_orders(rules, "q", book).empty());
  accept(rules, command::release_lease{1});
  const auto cancels = forbidden_orders(rules, "q", book);
  REQUIRE(cancels.size() == 1);
  CHECK(cancels[0].note.starts_with("lease_ended: "));
  book.apply(cancels[0]);
  accept(rules, command::halt{"pool:q"});
  REQUIRE(forbidden_orders(rules, "q", book).size() == 1);
  CHECK(forbidden_orders(rules, "q", book)[0].intent == 2);
}

TEST_CASE_FIXTURE(check_fixture, "of leases that end together, each event counts the orders of its own") {
  accept(rules, command::hold_lease{"maker", "idle", 1'000});
  book.apply(order("1"));
  const auto ended = rules.lose_node("a", "master").news;
  REQUIRE(ended.size() == 2);
  cancel_counts counts;
  for (const auto& each : forbidden_orders(rules, "q", book))
    counts.add(rules, "q", book.live().at(each.intent));
  CHECK((counts.of(ended[0]) == 1 && counts.of(ended[1]) == 0));
}

TEST_CASE_FIXTURE(check_fixture, "an order that the exchange holds to reducing has no position limit and no rate") {
  accept(rules, command::set_limits{"key:maker", {}, {.position = dec("5")}, 1});
  auto closing = sell("9");
  closing.terms.reduce_only = true;
  CHECK(check(closing) == "limit_position"); // the flag alone, as on spot
  closing.evidence->is_reducing = true;
  for (const auto kind : {request_kind::place, request_kind::edit, request_kind::restore, request_kind::place}) {
    closing.kind = kind;
    CHECK(check(closing) == "passes");
  }
  CHECK(check(buy("1")) == "passes"); // they have used none of the rate
  CHECK(check(buy("1")) == "limit_rate");
  CHECK(check(closing) == "passes");
}

TEST_CASE_FIXTURE(check_fixture, "a reducing order needs no mark price, and obeys a fresh one, its size and a halt") {
  limit({.amount = dec("50"), .value = dec("1000"), .collar = dec("2")});
  const auto closing = [](std::string_view amount, std::string_view price, bool has_mark) {
    auto made = sell(amount, price);
    made.terms.reduce_only = made.evidence->is_reducing = true;
    made.terms.kind = price == "0" ? venues::order_kind::market : venues::order_kind::limit;
    if (!has_mark)
      made.evidence->mark.reset();
    return made;
  };
  CHECK(check(closing("1", "90", true)) == "limit_collar");
  CHECK(check(closing("1", "90", false)) == "passes");
  CHECK(check(closing("20", "0", true)) == "limit_value");
  CHECK(check(closing("20", "0", false)) == "passes");
  CHECK(check(closing("20", "90", false)) == "limit_value");
  CHECK(check(closing("51", "0", false)) == "limit_amount");
  accept(rules, command::halt{"all"});
  CHECK(check(closing("1", "100", true)) == "halted");
}

TEST_CASE_FIXTURE(check_fixture, "what a loss limit cannot value is reduce-only, and can still be closed") {
  loss_gaps gaps{{"key:maker", {"a fresh mark price of BTC at x", false, {{"q", "BTC"}}}}};
  const auto open_orders = [this](std::string_view, std::string_view) { return of_key; };
  const auto passes = [&](const checked_request& request) { return !check_gaps(rules, gaps, request, open_orders); };
  CHECK(passes(buy("1"))); // the limit has been lifted since
  accept(rules, command::set_limits{.scope = "key:maker", .loss = loss_limit{dec("5"), "USD"}});
  CHECK(check_gaps(rules, gaps, buy("1"), open_orders).value().text.find("a fresh mark price of BTC") !=
        std::string::npos);
  auto closing = sell("1"), moved = buy("1"), other = buy("1");
  closing.terms.reduce_only = true;
  moved.growth = {};
  other.terms.instrument = "ETH";
  CHECK((passes(closing) && passes(moved) && passes(other) && !passes(sell("1"))));
  gaps.at("key:maker").is_whole_scope = true;
  gaps.at("key:maker").sizes[{"q", "BTC"}] = dec("2");
  CHECK((!passes(other) && passes(sell("2")) && !passes(sell("3")) && !passes(buy("1"))));
  of_key.selling = dec("1");
  CHECK((passes(sell("1")) && !passes(sell("2"))));
}

TEST_CASE_FIXTURE(check_fixture, "a gap that has lasted ends the resting orders which add to what it hides") {
  accept(rules, command::set_limits{.scope = "key:maker", .loss = loss_limit{dec("5"), "USD"}});
  loss_gaps gaps{{"key:maker", {"a fresh mark price of BTC", false, {{"q", "BTC"}}, {{{"q", "BTC"}, dec("2")}}}}};
  const auto rest = [this](venues::side side, std::string_view amount, auto change) {
    auto wanted = order(amount);
    wanted.id = {};
    wanted.terms.side = side;
    change(wanted.terms);
    return book.apply(wanted).intent;
  };
  const auto as_it_is = [](orders::order_terms&) {};
  const auto bid = rest(venues::side::buy, "1", as_it_is);
  rest(venues::side::sell, "2", as_it_is);
  const auto second_offer = rest(venues::side::sell, "1", as_it_is);
  rest(venues::side::sell, "9", [](auto& terms) { terms.reduce_only = true; });
  rest(venues::side::buy, "9", [](auto& terms) { terms.instrument = "ETH"; });
  CHECK(orders_in_gaps(rules, gaps, "q", book).empty());
  gaps.at("key:maker").has_lasted = true;
  const auto cancels = orders_in_gaps(rules, gaps, "q", book);
  REQUIRE(cancels.size() == 2);
  CHECK((cancels[0].intent == bid && cancels[1].intent == second_offer));
  CHECK(cancels[0].note.starts_with("stale_mark: key maker is reduce-only in BTC"));
}

TEST_CASE_FIXTURE(check_fixture, "a pool's gap spares each key's exits, also one that is a little too large") {
  accept(rules, command::set_limits{.scope = "pool:q", .loss = loss_limit{dec("5"), "USD"}});
  const position_place place{"q", "BTC"};
  const loss_gaps gaps{
      {"pool:q",
       {"a fresh mark price", false, {place}, {{place, dec("-2")}}, true, {{"maker", {{place, dec("0.99")}}}}}}};
  const auto rest = [this](venues::side side, std::string_view amount) {
    auto wanted = order(amount);
    wanted.id = {};
    wanted.terms.side = side;
    return book.apply(wanted).intent;
  };
  rest(venues::side::sell, "1");
  const auto second_offer = rest(venues::side::sell, "1");
  const auto large_bid = rest(venues::side::buy, "5");
  rest(venues::side::buy, "3");
  const auto cancels = orders_in_gaps(rules, gaps, "q", book);
  REQUIRE(cancels.size() == 2);
  CHECK((cancels[0].intent == second_offer && cancels[1].intent == large_bid));
}

} // namespace cafnode::risk
