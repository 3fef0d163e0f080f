#include "tests/actors/egress/guard_rig.hpp"

namespace cafnode::egress {

namespace {

struct weight_rig : guard_rig {
  explicit weight_rig(std::size_t count = 0) : guard_rig{count, "tokyo-1", {}, conf::venue::binance} {}

  /// How many requests of this weight leave at once.
  int leaving(std::int64_t weight, purpose use = purpose::orders) {
    int count = 0;
    while (count < 10'000 && ask(guard(nullptr, use), weight)->has_left())
      ++count;
    return count;
  }
};

} // namespace

TEST_CASE("requests count by their weight, and a quarter is kept for orders") {
  weight_rig rig;
  CHECK(rig.leaving(40, purpose::other) == 36); // three quarters of 80 % of 2,400
  CHECK(rig.leaving(40) == 12);
  const auto late = rig.ask(rig.guard());
  rig.pass(1s);
  CHECK(says(late->failure(), "1920 of request weight in 60 s"));
  rig.pass(65s);
  CHECK(rig.leaving(1000) == 1);
}

TEST_CASE("cancels and cancel timers have a reserve that queries cannot spend") {
  weight_rig rig;
  CHECK(rig.leaving(40) == 48);
  CHECK(rig.ask(rig.guard(), 400, true)->has_left());
  CHECK(!rig.ask(rig.guard(), 10, true)->has_left()); // 97 % of 2,400
  weight_rig shared;
  shared.ask(shared.guard())->answer_with_count("2200");
  CHECK(shared.leaving(1) == 0);
  CHECK(shared.ask(shared.guard(), 120, true)->has_left());
  CHECK(!shared.ask(shared.guard(), 10, true)->has_left());
}

TEST_CASE("queries leave as much weight as the countdowns will need for the rest of the minute") {
  weight_rig rig{1};
  auto& addresses = rig.state().addresses;
  const auto from = proxy_address(rig.exchange, rig.route_of("p1"), 100);
  const auto leaves = [&](bool is_urgent) {
    return !addresses.hindrance(from, {false, purpose::orders, 1000, 10, is_urgent}, rig.now());
  };
  addresses.counted(from, 1'500, {rig.now(), {}}); // a minute has just begun
  CHECK(leaves(false));
  static_cast<void>(addresses.take(from, {false, purpose::orders, 1000, 500, true}, rig.now()));
  CHECK((leaves(true) && !leaves(false)));
}

TEST_CASE("behind a proxy, queries leave room for the next renewal of the countdowns") {
  weight_rig rig{1};
  auto& addresses = rig.state().addresses;
  const auto from = proxy_address(rig.exchange, rig.route_of("p1"), 20); // 480
  const auto leaves = [&](bool is_urgent) {
    return !addresses.hindrance(from, {false, purpose::orders, 1000, 10, is_urgent}, rig.now());
  };
  static_cast<void>(addresses.take(from, {false, purpose::orders, 1000, 120, true}, rig.now()));
  static_cast<void>(addresses.take(from, {false, purpose::orders, 1000, 340}, rig.now()));
  CHECK((leaves(true) && !leaves(false)));
}

TEST_CASE("urgent requests borrow other nodes' parts of an address while the exchange counts little") {
  weight_rig rig{1};
  auto& addresses = rig.state().addresses;
  const auto from = proxy_address(rig.exchange, rig.route_of("p1"), 20); // 480, and a fifth of that for this node
  const auto leaves = [&](bool is_urgent) {
    return !addresses.hindrance(from, {false, purpose::orders, 200, 10, is_urgent}, rig.now());
  };
  static_cast<void>(addresses.take(from, {false, purpose::orders, 200, 96}, rig.now()));
  CHECK_FALSE(leaves(true));
  addresses.counted(from, 230, rig.clock.at);
  CHECK((leaves(true) && !leaves(false)));
  addresses.counted(from, 231, rig.clock.at);
  CHECK_FALSE(leaves(true));
}

TEST_CASE("light queries borrow as well, but leave room for urgent requests") {
  weight_rig rig{1};
  auto& addresses = rig.state().addresses;
  const auto from = proxy_address(rig.exchange, rig.route_of("p1"), 20);
  const auto leaves = [&](std::int64_t weight) {
    return !addresses.hindrance(from, {false, purpose::orders, 200, weight}, rig.now());
  };
  static_cast<void>(addresses.take(from, {false, purpose::orders, 200, 96}, rig.now()));
  addresses.counted(from, 182, rig.clock.at);
  CHECK((leaves(5) && !leaves(10)));
  addresses.counted(from, 192, rig.clock.at);
  CHECK_FALSE(leaves(1));
}

TEST_CASE("queries borrow too where cancel timers alone keep a node's part overdrawn") {
  weight_rig rig{1};
  auto& addresses = rig.state().addresses;
  const auto from = proxy_address(rig.exchange, rig.route_of("p1"), 20); // 96 for this node
  const auto leaves = [&](std::int64_t weight, purpose use = purpose::orders) {
    return !addresses.hindrance(from, {false, use, 200, weight}, rig.now());
  };
  for (int renewal = 0; renewal < 7; ++renewal) {
    rig.pass(10s);
    static_cast<void>(addresses.take(from, {false, purpose::orders, 200, 20, true}, rig.now()));
    addresses.counted(from, 20, rig.clock.at);
  }
  CHECK(leaves(10));
  CHECK_FALSE(leaves(5, purpose::other));
  CHECK_FALSE(leaves(60)); // the rest is for urgent requests
}

TEST_CASE("after a start the first request leaves alone, until its answer tells the count or a second has passed") {
  weight_rig rig;
  rig.state().addresses.start_slowly(rig.now());
  const auto first = rig.ask(rig.guard());
  const auto second = rig.ask(rig.guard());
  rig.pass(500ms);
  CHECK((first->has_left() && !second->has_left()));
  SUBCASE("the address has room") {
    first->answer_with_count("10");
    rig.pass(50ms);
    CHECK(second->has_left());
  }
  SUBCASE("the address was warned") {
    first->answer(429, 4s);
    rig.pass(1s);
    CHECK(!second->has_left());
  }
  SUBCASE("no answer comes") {
    rig.pass(550ms);
    CHECK(second->has_left());
  }
}

TEST_CASE("after a dial the first request leaves alone, and urgent ones wait only briefly") {
  weight_rig rig;
  const auto socket = rig.open(rig.guard());
  rig.pass(1s);
  const auto first = rig.ask(rig.guard());
  const auto second = rig.ask(rig.guard());
  CHECK((first->has_left() && !second->has_left()));
  SUBCASE("no answer comes") {
    const auto urgent = rig.ask(rig.guard(), 1, true);
    CHECK(!urgent->has_left());
    rig.pass(300ms);
    CHECK((urgent->has_left() && !second->has_left()));
  }
  SUBCASE("the address is served") {
    first->answer_with_count("10");
    rig.pass(10ms);
    CHECK(second->has_left());
  }
  SUBCASE("the address was warned") {
    first->answer(429, 4s);
    rig.pass(1s);
    CHECK(!second->has_left());
  }
}

TEST_CASE("after a start no dial leaves while those of an earlier process may still count") {
  guard_rig rig{0, "tokyo-1", {}, conf::venue::okx};
  rig.state().addresses.start_slowly(rig.now());
  rig.pass(1s);
  CHECK(says(rig.hindrance(), "has just started"));
  rig.pass(100ms);
  CHECK(rig.hindrance().empty());
}

TEST_CASE("a session with orders spends no dial of a proxy that lacks the weight for its login") {
  weight_rig rig{1};
  auto way = rig.take("alpha");
  REQUIRE(rig.ask(rig.guard(way), 475)->has_left()); // of 20 % of 2,400
  const auto early = rig.open(rig.guard(way));
  rig.pass(1s);
  CHECK(says(early->closed.value_or(net::close_info{}).detail, "480 of request weight in 60 s"));
  const auto feed = rig.open(rig.guard(way, purpose::other));
  rig.pass(1s);
  CHECK((feed->peer != nullptr && feed->peer->is_dialed));
  rig.pass(65s);
  const auto late = rig.open(rig.guard(way));
  rig.pass(1s);
  CHECK((late->peer != nullptr && late->peer->is_dialed));
}

TEST_CASE("a session turns to another proxy when its own has spent its share, but waits out a warning") {
  weight_rig rig{2};
  auto way = rig.take("alpha");
  const auto first = way->proxy_id();
  SUBCASE("spent") {
    REQUIRE(rig.ask(rig.guard(way), 475)->has_left());
    REQUIRE_FALSE(rig.ask(rig.guard(way), 40)->has_left());
    way = nullptr;
    CHECK(rig.take("alpha")->proxy_id() != first);
  }
  SUBCASE("warned") {
    rig.ask(rig.guard(way))->answer(429, 30s);
    REQUIRE(rig.guard(way).hindrance());
    way = nullptr;
    CHECK(says(rig.refusal("alpha"), "has banned"));
  }
}

TEST_CASE("live sessions spread out from a proxy that has spent its share") {
  weight_rig rig{2};
  auto& crowded = *rig.state().routes.routes_of("p1").front();
  auto& other = *rig.state().routes.routes_of("p2").front();
  other.spent_until = rig.now() + 1s;
  const std::array ways{rig.take("alpha"), rig.take("beta"), rig.take("gamma")};
  REQUIRE(crowded.connections.size() == 3);
  rig.pass(rig.settings.cool_down + 1s);
  CHECK_FALSE(ways[0]->successor());
  REQUIRE(rig.ask(rig.guard(ways[0]), 475)->has_left());
  REQUIRE_FALSE(rig.ask(rig.guard(ways[0]), 40)->has_left());
  const auto moved = ways[0]->successor();
  CHECK((moved && moved->proxy_id() == "p2"));
}

TEST_CASE("a session whose queries cannot wait leaves a proxy without weight, although it is alone there") {
  weight_rig rig{2};
  const auto way = rig.take("alpha");
  REQUIRE(rig.ask(rig.guard(way), 480)->has_left());
  CHECK_FALSE(way->successor(true));
  REQUIRE_FALSE(rig.ask(rig.guard(way), 5)->has_left());
  CHECK_FALSE(way->successor(false));
  SUBCASE("the other has weight") {
    CHECK(way->successor(true));
  }
  SUBCASE("the other has none either") {
    rig.route_of(way->proxy_id() == "p1" ? "p2" : "p1").spent_until = rig.now() + 1min;
    CHECK_FALSE(way->successor(true));
  }
  SUBCASE("its own is back soon") {
    rig.pass(62s);
    CHECK_FALSE(way->successor(true));
  }
}

TEST_CASE("a connection whose successor meets a venue's ban takes no third address") {
  weight_rig rig{3};
  auto feed = rig.take("feed", purpose::market_data);
  REQUIRE(rig.proxies->drain(feed->proxy_id(), true, false).has_value());
  rig.pass(1s);
  std::shared_ptr<way> next = feed->successor();
  REQUIRE(next);
  rig.guard(next).banned(100s);
  next = nullptr;
  feed = nullptr;
  CHECK(says(rig.refusal("feed"), "has banned the address"));
}

TEST_CASE("while the exchange fails, a third of the dials goes at once, and the rest is kept for its return") {
  weight_rig rig{1};
  const auto way = rig.take("alpha");
  const auto dials_within = [&](std::chrono::seconds span, int status) {
    int count = 0;
    for (const auto end = rig.now() + span; rig.now() < end; rig.pass(500ms)) {
      if (rig.guard(way).hindrance())
        continue;
      ++count;
      static_cast<void>(rig.state().addresses.take(
          proxy_address(rig.exchange, *rig.state().routes.routes_of({}).front(), 20), {.is_dial = true}, rig.now()));
      if (const auto login = rig.ask(rig.guard(way)); login->has_left())
        login->answer(status);
    }
    return count;
  };
  CHECK(dials_within(60s, 503) == 23); // 20 of 60, then one in 16.5 s
  CHECK(dials_within(60s, 200) == 37);
}

TEST_CASE("a dial counts only if it may have reached the exchange") {
  const auto dials_until_refused = [](net::close_cause cause) {
    weight_rig rig;
    int count = 0;
    for (; count < 1'000 && rig.hindrance().empty(); ++count) {
      const auto socket = rig.open(rig.guard());
      socket->peer->handler.on_link_closed({cause, 0, {}, {}});
    }
    return count;
  };
  CHECK(dials_until_refused(net::close_cause::reset) == 240); // 80 % of 300
  CHECK(dials_until_refused(net::close_cause::proxy_failed) == 1'000);
  CHECK(dials_until_refused(net::close_cause::proxy_refused) == 1'000);
}

TEST_CASE("a dial to OKX through a proxy counts until a second after its answer") {
  guard_rig rig{1, "tokyo-1", {}, conf::venue::okx};
  const auto way = rig.take("alpha");
  const auto slow = rig.open(rig.guard(way));
  REQUIRE(slow->peer->is_dialed);
  rig.pass(3s);
  CHECK(rig.guard(way).hindrance());
  slow->peer->handler.on_link_open();
  rig.pass(900ms);
  CHECK(rig.guard(way).hindrance());
  rig.pass(100ms);
  CHECK(!rig.guard(way).hindrance());
}

TEST_CASE("a dial that waits for a proxy's cap takes nothing from the exchange's window") {
  guard_rig rig{1, "tokyo-1", {}, conf::venue::okx};
  const auto way = rig.take("alpha");
  while (rig.route_of(way->proxy_id()).budget->take_request(purpose::orders, rig.now()) == 0s) {
  }
  const auto waiting = rig.open(rig.guard(way));
  REQUIRE_FALSE(waiting->peer->is_dialed);
  CHECK(!rig.guard(way).hindrance());
  rig.pass(5s);
  REQUIRE(waiting->peer->is_dialed);
  CHECK(rig.guard(way).hindrance());
}

TEST_CASE("a session that a drain has waited for passes over a proxy whose dial is used for a moment") {
  guard_rig rig{3, "tokyo-1", {}, conf::venue::okx};
  const auto way = rig.take("alpha");
  REQUIRE(rig.proxies->drain(way->proxy_id(), true, false).has_value());
  const auto next = way->successor();
  REQUIRE(next != nullptr);
  rig.open(rig.guard(next))->peer->handler.on_link_open();
  REQUIRE(rig.guard(next).hindrance());
  CHECK_FALSE(rig.route_of(next->proxy_id()).is_spent(rig.now()));
  way->set_waits_for_orders(true);
  way->set_waits_for_orders(false); // its orders have ended, and its first look has found no dial
  REQUIRE(rig.guard(next).hindrance());
  CHECK(rig.route_of(next->proxy_id()).is_spent(rig.now()));
}

TEST_CASE("routine checks leave one address with a dial to OKX") {
  guard_rig rig{2, "tokyo-1", {}, conf::venue::okx};
  const auto first = rig.state().checks.due(rig.now());
  REQUIRE(first.size() == 1);
  rig.state().checks.checked(*first[0].on, rig.now());
  rig.pass(1s);
  CHECK(rig.state().checks.due(rig.now()).empty());
  rig.pass(100ms);
  const auto second = rig.state().checks.due(rig.now());
  CHECK((second.size() == 1 && second.at(0).on != first[0].on));
}

TEST_CASE("a session passes over its last proxy while REST connections have the sockets there") {
  guard_rig rig{2, "tokyo-1", {}, conf::venue::okx};
  const auto last = rig.take("alpha")->proxy_id();
  auto& budget = *rig.route_of(last).budget;
  while (budget.has_socket(true, rig.now()))
    budget.open_socket(true);
  CHECK(rig.take("alpha")->proxy_id() != last);
}

TEST_CASE("an answer to any address ends the spacing of dials after an outage") {
  weight_rig rig{2};
  auto& addresses = rig.state().addresses;
  const auto from = proxy_address(rig.exchange, rig.route_of("p1"), 20);
  for (int dial = 0; dial < 20; ++dial)
    static_cast<void>(addresses.take(from, {.is_dial = true}, rig.now()));
  addresses.note_service(from, false, rig.now());
  REQUIRE(addresses.hindrance(from, {.is_dial = true}, rig.now()));
  addresses.note_service(proxy_address(rig.exchange, rig.route_of("p2"), 20), true, rig.now());
  CHECK_FALSE(addresses.hindrance(from, {.is_dial = true}, rig.now()));
}

TEST_CASE("cancel timers that leave queries too little of a share are told at once, with the arithmetic") {
  weight_rig rig{1};
  const auto guard = rig.guard(rig.take("alpha"));
  CHECK(guard.note_timers("one key", 300).empty());
  CHECK(says(guard.note_timers("another", 60), "need a request weight of 360 in 60 s, and this node has 436"));
  CHECK(guard.note_timers("another", 60).empty());
  rig.pass(5min);
  CHECK(guard.note_timers("another", 60).empty()); // the first key has no timers any more
  CHECK_FALSE(guard.note_timers("one key", 300).empty());
}

TEST_CASE("a session without orders passes over a proxy whose dials are kept for sessions with orders") {
  weight_rig rig{2};
  auto way = rig.take("probe", purpose::other);
  const auto first = way->proxy_id();
  const auto from = proxy_address(rig.exchange, rig.route_of(first), 20);
  for (int dial = 0; dial < 45; ++dial) // three quarters of 60
    static_cast<void>(rig.state().addresses.take(from, {.is_dial = true}, rig.now()));
  REQUIRE(rig.guard(way, purpose::other).hindrance());
  way = nullptr;
  CHECK(rig.take("probe", purpose::other)->proxy_id() != first);
  CHECK_FALSE(rig.route_of(first).is_spent_for(purpose::orders, rig.now()));
}

TEST_CASE("a request that is heavier than the whole budget leaves alone") {
  weight_rig rig;
  CHECK(rig.leaving(2000) == 1);
  CHECK(rig.leaving(1) == 0);
}

TEST_CASE("what others have used of the address holds requests until the exchange's minute is over") {
  weight_rig rig;
  rig.pass(30s);
  const auto slow = rig.ask(rig.guard());
  rig.ask(rig.guard())->answer_with_count("2100");
  slow->answer_with_count("5");
  CHECK(rig.leaving(1, purpose::other) == 0);
  CHECK(rig.leaving(10) == 6);
  CHECK(rig.open(rig.guard())->peer->is_dialed);
  const auto held = rig.ask(rig.guard());
  rig.pass(1s);
  CHECK(says(held->failure(), "has counted 2160 of the 2400"));
  rig.pass(19s);
  CHECK(rig.leaving(1) == 0);
  rig.pass(1s);
  rig.ask(rig.guard())->answer_with_count("1"); // the first after the dial
  CHECK(rig.leaving(100) == 18);
}

TEST_CASE("the exchange's minute ends by the date of its answers, unless that is cached or absurd") {
  const auto held_for = [](const char* date, const char* age) {
    weight_rig rig;
    rig.pass(30s); // it is 08:00:40 here
    rig.ask(rig.guard())
        ->done(net::http_reply_read{200, "{}", {}, {{"x-mbx-used-weight-1m", "2399"}, {"date", date}, {"age", age}}});
    int seconds = 0;
    for (; seconds < 100 && rig.leaving(100) == 0; ++seconds)
      rig.pass(1s);
    return seconds;
  };
  CHECK(held_for("Fri, 15 Jan 2027 08:00:40 GMT", "") == 21);
  CHECK(held_for("Fri, 15 Jan 2027 08:00:35 GMT", "") == 26);
  CHECK(held_for("Fri, 15 Jan 2027 08:00:45 GMT", "") == 16);
  CHECK(held_for("Fri, 15 Jan 2027 08:00:35 GMT", "5") == 21);
  CHECK(held_for("Fri, 15 Jan 9999 08:00:35 GMT", "") == 21);
  CHECK(held_for("soon", "") == 21);
}

TEST_CASE("a count of the last minute, or one that is no number, holds nothing") {
  weight_rig rig;
  rig.pass(49s);
  const auto slow = rig.ask(rig.guard());
  rig.pass(3s);
  rig.ask(rig.guard())->answer_with_count("1");
  slow->answer_with_count("2399");
  for (const auto* text : {"", "many", "-5", "99999999999999999999"})
    rig.ask(rig.guard())->answer_with_count(text);
  CHECK(rig.leaving(100) == 19);
}

TEST_CASE("after a 429 nothing leaves the address, also after a restart, so that no 418 comes") {
  weight_rig rig;
  const auto unwritten = rig.ask(rig.guard());
  rig.ask(rig.guard())->answer(429, 20s);
  CHECK(!unwritten->may_write());
  CHECK(rig.ban_left() == 25s);
  weight_rig restarted;
  restarted.read(rig.note);
  CHECK(says(restarted.hindrance(), "429 warns of too many requests"));
  CHECK(restarted.leaving(1) == 0);
  rig.pass(25s);
  rig.ask(rig.guard())->answer(429);
  CHECK_MESSAGE(rig.ban_left() == 125s, "a whole window, doubled since the first try has met it again");
}

TEST_CASE("a warning does not double the ban that follows it") {
  weight_rig rig;
  rig.ask(rig.guard())->answer(429, 1s);
  rig.pass(6s);
  rig.ask(rig.guard())->answer(418);
  CHECK(rig.ban_left() == 125s);
}

TEST_CASE("a warning that was over when a node learned of it does not double the next one") {
  weight_rig behind;
  behind.ask(behind.guard())->answer(429, 4s);
  weight_rig rig;
  rig.pass(17s);
  rig.read(behind.note);
  rig.pass(5s);
  rig.ask(rig.guard())->answer(429, 4s);
  CHECK(rig.ban_left() == 9s);
}

TEST_CASE("a 418 lasts as the exchange says, and a late 429 neither shortens nor renames it") {
  weight_rig rig;
  const auto slow = rig.ask(rig.guard());
  rig.ask(rig.guard())->answer(418, 72h);
  slow->answer(429, 5s);
  CHECK(rig.ban_left() == 72h + 5s);
  CHECK(says(rig.hindrance(), "status 418"));
}

TEST_CASE("a wait that is told in a message is a warning if it is short, and else a ban") {
  weight_rig rig;
  rig.guard().banned(20s);
  CHECK(rig.ban_left() == 25s);
  CHECK(says(rig.hindrance(), "status 429"));
  rig.guard().banned({});
  CHECK(rig.ban_left() == 125s);
  CHECK(says(rig.hindrance(), "status 418"));
}

TEST_CASE("a 451 at the upgrade raises an alert that names the place, and is not knocked at") {
  weight_rig rig;
  const auto socket = rig.open(rig.guard());
  socket->end(net::close_cause::upgrade_refused, 451);
  CHECK(
      says(socket->closed.value_or(net::close_info{}).detail, "451 means that the exchange does not serve that place"));
  CHECK(rig.events() == std::vector<std::string>{"egress_banned!"});
  CHECK(rig.ban_left() == 605s);
}

} // namespace cafnode::egress
