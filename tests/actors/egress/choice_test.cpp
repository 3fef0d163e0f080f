#include "tests/actors/egress/egress_rig.hpp"

#include <algorithm>
#include <set>

namespace cafnode::egress {

TEST_CASE("a proxy serves only after its check, and a key only after its login") {
  egress_rig rig{1};
  rig.apply();
  rig.pass(10s);
  CHECK(says(rig.refusal("alpha"), "p1 is being checked"));
  rig.state().routes.passed(rig.route_of("p1"), 2ms, rig.now());
  CHECK(rig.take("feed", purpose::market_data)->proxy_id() == "p1");
  CHECK(says(rig.refusal("alpha"), "waits for a check with this key"));
  const auto due = rig.state().checks.due(rig.now());
  REQUIRE(due.at(0).user.login == "key");
  rig.state().checks.logged_in(due.at(0), {}, rig.clock.at);
  CHECK(rig.refusal("alpha") == "it has p1");
}

TEST_CASE("a key that is refused through one proxy uses the others, raises one alert and is tried ever more rarely") {
  egress_rig rig{2};
  rig.start();
  rig.route_of("p1").logins.clear();
  int tries = 0;
  for (int second = 0; second < 100; ++second) {
    for (const auto& each : rig.state().checks.due(rig.now()))
      if (each.user.entry) {
        ++tries;
        rig.state().checks.logged_in(each, {"13021 forbidden", true}, rig.clock.at);
      }
    rig.pass(1s);
  }
  CHECK(tries == 3);
  CHECK(rig.events() == std::vector<std::string>{"egress_banned!"});
  CHECK(rig.refusal("alpha") == "it has p2");
  CHECK(rig.proxies->view().routes.at(0).logins_refused == std::vector<std::string>{"alpha"});
}

TEST_CASE("a key that no proxy accepts is tried every half minute") {
  egress_rig rig{1};
  rig.start();
  rig.route_of("p1").logins.clear();
  int tries = 0;
  for (int second = 0; second < 290; ++second) {
    for (const auto& each : rig.state().checks.due(rig.now()))
      if (each.user.entry) {
        ++tries;
        rig.state().checks.logged_in(each, {"13004", true}, rig.clock.at);
      }
    rig.pass(1s);
  }
  CHECK(tries == 10);
}

TEST_CASE("after a session's login is refused, its key is checked anew, and only an accepted proxy carries it") {
  egress_rig rig{2};
  rig.start();
  rig.take("alpha")->login_refused("13004");
  CHECK(rig.events() == std::vector<std::string>{"egress_banned!"});
  CHECK(says(rig.refusal("bravo"), "13004"));
  rig.pass(1s);
  const auto due = rig.state().checks.due(rig.now());
  REQUIRE(due.at(0).user.entry);
  rig.state().checks.logged_in(due.at(0), {}, rig.clock.at);
  rig.pass(3s);
  CHECK(rig.refusal("alpha") == "it has p2");
}

TEST_CASE("a restarted node does not try a key through the proxy that was refused, until the wait is over") {
  egress_rig first{2};
  std::string saved;
  first.state().save = [&saved](std::string bytes) { saved = std::move(bytes); };
  first.start();
  const auto way = first.take("alpha");
  const auto refused = way->proxy_id();
  const std::string other = refused == "p1" ? "p2" : "p1";
  way->login_refused("13004");

  using ids = std::vector<std::string>;
  const auto start = [&](egress_rig& rig) {
    rig.clock.at = first.clock.at;
    REQUIRE(rig.state().bans.merge(saved, rig.clock.at));
    rig.apply();
    for (const auto& one : rig.state().routes.routes_of({}))
      rig.state().routes.passed(*one, 2ms, rig.now());
    static_cast<void>(rig.events());
  };
  const auto logins_within = [](egress_rig& rig, std::chrono::seconds span) {
    ids tried;
    for (; span > 0s; span -= 1s) {
      rig.pass(1s);
      for (const auto& each : rig.state().checks.due(rig.now()))
        if (each.user.entry) {
          tried.push_back(each.on->id());
          rig.state().checks.logged_in(each, {}, rig.clock.at);
        }
    }
    return tried;
  };

  SUBCASE("it waits, and says so") {
    egress_rig again{2};
    start(again);
    CHECK(logins_within(again, 29s) == ids{other});
    CHECK(again.events() == ids{"egress_banned!"});
    CHECK(logins_within(again, 1s) == ids{refused});
  }
  SUBCASE("an operator's check ends the wait") {
    egress_rig again{2};
    start(again);
    REQUIRE(logins_within(again, 5s) == ids{other});
    REQUIRE(again.proxies->check(refused).has_value());
    CHECK(logins_within(again, 1s) == ids{refused});
    CHECK(!again.proxies->has_refusals());
  }
  SUBCASE("another node goes by its own checks") {
    egress_rig beside{2, "tokyo-2"};
    start(beside);
    CHECK(logins_within(beside, 5s).size() == 2);
  }
}

TEST_CASE("a session that finds no socket for a REST request takes another proxy at its next try") {
  egress_rig rig{2};
  rig.start();
  auto way = rig.take("alpha");
  const auto full = way->proxy_id();
  std::vector<std::shared_ptr<void>> sockets;
  while (auto one = way->reserve_socket())
    sockets.push_back(std::move(one));
  sockets.pop_back(); // so it has room for the session's own
  way.reset();
  rig.pass(1s);
  CHECK(rig.take("alpha")->proxy_id() != full);
}

TEST_CASE("a banned address has no socket for a REST request") {
  egress_rig rig{1};
  rig.start();
  const auto way = rig.take("alpha");
  REQUIRE(way->reserve_socket() != nullptr);
  way->over_rate(5s);
  CHECK(way->reserve_socket() == nullptr);
  rig.pass(10min);
  CHECK(way->reserve_socket() != nullptr);
}

TEST_CASE("an operator's check logs in again where the key was accepted") {
  egress_rig rig{1};
  rig.start();
  REQUIRE(rig.proxies->check("p1").has_value());
  const auto due = rig.state().checks.due(rig.now());
  REQUIRE(due.size() == 2);
  rig.state().checks.checked(*due[1].on, rig.now());
  CHECK(rig.proxies->view().routes.at(0).is_check_due);
  rig.state().checks.logged_in(due[0], {"13004", true}, rig.clock.at);
  CHECK(!rig.proxies->view().routes.at(0).is_check_due);
  CHECK(says(rig.refusal("alpha"), "13004"));
}

TEST_CASE("a check that was already under way does not answer an operator") {
  egress_rig rig{1};
  rig.start();
  auto& checks = rig.state().checks;
  auto& route = rig.route_of("p1");
  REQUIRE(checks.due(rig.now()).size() == 1);
  REQUIRE(rig.proxies->check("p1").has_value());
  checks.checked(route, rig.now());
  CHECK(route.is_check_due);
  REQUIRE(checks.due(rig.now()).size() == 2);
  checks.checked(route, rig.now());
  CHECK(!route.is_check_due);
}

TEST_CASE("a proxy that has never passed is ejected like any other, but is no last resort") {
  egress_rig rig{1};
  rig.apply();
  rig.fail("p1", 2);
  CHECK(rig.route_of("p1").state == proxy_state::ejected);
  CHECK(says(rig.refusal("alpha"), "has not passed a check: refused"));
}

TEST_CASE("a change of the configuration is well only once its connections are live where it wants them") {
  egress_rig rig{2};
  rig.start();
  CHECK(rig.state().why_not_moved("bravo", "default", true) == "bravo still dials directly");
  CHECK(rig.state().why_not_moved("bravo", "default", false).empty());
  auto way = rig.take("alpha");
  rig.state().want({});
  rig.configs.erase(rig.configs.begin());
  rig.apply();
  CHECK(rig.state().why_not_moved("alpha", "default", true) == "alpha is still on the proxy p1");
  way = way->successor();
  CHECK(rig.state().why_not_moved("alpha", "default", false) == "alpha is not live on the proxy p2 yet");
  CHECK(rig.state().why_not_moved("alpha", "default", true).empty());
}

TEST_CASE("connections spread evenly, and no address gets more than a fifth of the limit") {
  egress_rig rig;
  rig.start();
  std::vector<std::shared_ptr<way>> ways;
  std::multiset<std::string> used;
  for (int each = 0; each < 18; ++each) {
    used.insert(ways.emplace_back(rig.take(fmt::format("c{}", each)))->proxy_id());
    CHECK(used.count(ways.back()->proxy_id()) == static_cast<std::size_t>(each / 3 + 1));
  }
  CHECK(says(rig.refusal("more"), "is full: this node may have 6 sockets"));
  CHECK(rig.proxies->view().groups.at(0).waiting == 1);
}

TEST_CASE("proxies of one outgoing address share its budget") {
  egress_rig rig{2};
  rig.configs[0].address = rig.configs[1].address = "192.0.2.7";
  rig.start();
  std::vector<std::shared_ptr<way>> ways;
  ways.reserve(6);
  for (int each = 0; each < 6; ++each)
    ways.push_back(rig.take(fmt::format("c{}", each)));
  CHECK(says(rig.refusal("more"), "6 sockets from 192.0.2.7"));
}

TEST_CASE("market data leaves its place to a session with orders") {
  egress_rig rig{1};
  rig.start();
  std::vector<std::shared_ptr<way>> feeds;
  feeds.reserve(6);
  for (int each = 0; each < 6; ++each)
    feeds.push_back(rig.take(fmt::format("feed-{}", each), purpose::market_data));
  CHECK(!feeds[5]->must_yield());
  CHECK(says(rig.refusal("alpha"), "is full"));
  CHECK(feeds[5]->must_yield());
  feeds.pop_back();
  CHECK_MESSAGE(!feeds[4]->must_yield(), "one place is enough");
  CHECK(!rig.proxies->acquire(egress_rig::request("feed-5", purpose::market_data)));
  CHECK(rig.refusal("alpha") == "it has p1");
}

TEST_CASE("a backup serves only when no primary can") {
  egress_rig rig{2};
  rig.configs[0].role = conf::proxy_role::backup;
  rig.start();
  std::vector<std::shared_ptr<way>> ways;
  for (int each = 0; each < 6; ++each)
    CHECK(ways.emplace_back(rig.take(fmt::format("c{}", each)))->proxy_id() == "p2");
  CHECK(rig.refusal("more") == "it has p1");
  ways.clear();
  CHECK(rig.refusal("other") == "it has p2");
  rig.fail("p2", 1);
  CHECK(rig.refusal("other") == "it has p1");
}

TEST_CASE("a connection keeps its proxy over a reconnect, unless the proxy has failed") {
  egress_rig rig;
  rig.start();
  auto way = rig.take("alpha");
  const auto first = way->proxy_id();
  auto socket = rig.dial(*way);
  socket->peer->handler.on_link_open();
  socket->end(net::close_cause::reset);
  way = nullptr;
  socket = nullptr;
  way = rig.take("alpha");
  CHECK(way->proxy_id() == first);
  rig.dial(*way)->end(net::close_cause::proxy_failed);
  way = nullptr;
  CHECK(rig.take("alpha")->proxy_id() != first);
  CHECK(rig.events() == std::vector<std::string>{"egress_rotated"});
}

TEST_CASE("an ejected proxy returns after two passes and a cool-down that doubles") {
  egress_rig rig{2};
  rig.start();
  auto& one = rig.route_of("p1");
  for (const auto cool_down : {10s, 20s, 40s}) {
    rig.fail("p1", 2);
    rig.pass(cool_down - 1s);
    rig.state().routes.passed(one, 2ms, rig.now());
    rig.state().routes.passed(one, 2ms, rig.now());
    CHECK(one.state == proxy_state::ejected);
    rig.pass(1s);
    rig.state().routes.passed(one, 2ms, rig.now());
    CHECK(one.state == proxy_state::ready);
  }
}

TEST_CASE("when every proxy fails that is an alert, they are still tried, and none waits for a cool-down") {
  egress_rig rig{1};
  rig.start();
  rig.fail("p1", 2);
  rig.pass(1s);
  rig.pass(1s);
  CHECK(rig.refusal("alpha") == "it has p1");
  rig.state().routes.passed(rig.route_of("p1"), 2ms, rig.now());
  rig.state().routes.passed(rig.route_of("p1"), 2ms, rig.now());
  rig.pass(100ms);
  CHECK(rig.events() ==
        std::vector<std::string>{"egress_changed", "egress_exhausted!", "egress_changed", "egress_recovered!"});
}

TEST_CASE("market data rotates on time, and a session with orders stays") {
  egress_rig rig;
  rig.start();
  const auto feed = rig.take("feed", purpose::market_data);
  const auto orders = rig.take("alpha");
  rig.pass(29s);
  CHECK(!feed->successor());
  rig.pass(1s);
  const auto next = feed->successor();
  REQUIRE(next);
  CHECK(next->proxy_id() != feed->proxy_id());
  rig.pass(9s);
  CHECK_MESSAGE(!feed->successor(), "a rotation that came to nothing waits for the cool-down");
  rig.pass(1h);
  CHECK(!orders->successor());
}

TEST_CASE("market data leaves before the budget is spent") {
  egress_rig rig{2};
  rig.start();
  const auto feed = rig.take("feed", purpose::market_data);
  rig.pass(10s);
  CHECK(!feed->successor());
  while (rig.route_of(feed->proxy_id()).budget->take_request(purpose::market_data, rig.now()) == 0s)
    CHECK(rig.route_of(feed->proxy_id()).budget->requests_used_permille(rig.now()) < 1000);
  CHECK(feed->successor());
}

TEST_CASE("a session with orders leaves a proxy that is slow, failing, drained or removed") {
  egress_rig rig{2};
  rig.start();
  const auto way = rig.take("alpha");
  REQUIRE(way->proxy_id() == "p1");
  rig.pass(10s);
  SUBCASE("slow") {
    way->measured(200ms);
    rig.pass(1s);
    CHECK_MESSAGE(!way->successor(), "once is not slow");
    way->measured(200ms);
  }
  SUBCASE("failing") {
    rig.fail("p1", 1);
    CHECK(!way->successor());
    rig.fail("p1", 1);
  }
  SUBCASE("drained") {
    CHECK(rig.proxies->drain("p1", true, false).value() == 1);
    CHECK(says(rig.proxies->drain("p2", true, false).fault().text, "no other proxy"));
  }
  SUBCASE("removed") {
    rig.configs.erase(rig.configs.begin());
    rig.apply();
    CHECK(rig.proxies->view().routes.at(0).state == proxy_state::removed);
  }
  rig.pass(100ms);
  const auto next = way->successor();
  REQUIRE(next);
  CHECK(next->proxy_id() == "p2");
}

TEST_CASE("a session with orders waits for the cool-down only after its successor has dialed") {
  egress_rig rig{2};
  rig.start();
  const auto way = rig.take("alpha");
  REQUIRE(rig.proxies->drain(way->proxy_id(), true, false).value() == 1);
  rig.pass(100ms);
  REQUIRE(way->successor());
  rig.pass(500ms);
  const auto next = way->successor();
  REQUIRE(next);
  auto& holds = rig.state().holds;
  REQUIRE(holds.open_socket(holds.all().rbegin()->first, rig.now()).wait == 0ms);
  rig.pass(500ms);
  CHECK(!way->successor());
}

TEST_CASE("a removal that is undone finds the proxy as it was, and moves nothing") {
  egress_rig rig{2};
  rig.start();
  const auto way = rig.take("alpha");
  const auto configs = std::exchange(rig.configs, {});
  rig.apply();
  rig.pass(30s);
  CHECK(!rig.proxies->round_trip("default", "deribit"));
  rig.configs = configs;
  rig.apply();
  CHECK(!way->successor());
  CHECK(rig.proxies->view().routes.size() == 2);
  CHECK(rig.proxies->round_trip("default", "deribit") == 2ms);
}

TEST_CASE("checks come every five seconds, at most 64 at once") {
  egress_rig rig{100};
  rig.start();
  CHECK(rig.state().checks.due(rig.now()).size() == check_schedule::under_way_max);
  rig.state().checks.abandon();
  for (int tick = 0; tick < 600; ++tick) {
    for (const auto& each : rig.state().checks.due(rig.now()))
      rig.state().checks.checked(*each.on, rig.now());
    rig.pass(100ms);
  }
  CHECK(rig.route_of("p99").checks >= 12);
  CHECK(rig.route_of("p99").checks <= 14);
}

TEST_CASE("events that nobody takes are bounded") {
  event_queue events;
  for (std::size_t each = 0; each < event_queue::events_max + 5; ++each)
    events.add(happened::changed, "p1", std::to_string(each), {});
  const auto kept = events.take();
  CHECK(kept.size() == event_queue::events_max);
  CHECK(kept.front().event.cause == "5");
}

TEST_CASE("a drain says for whose orders it waits") {
  egress_rig rig{2};
  rig.start();
  const auto way = rig.take("alpha");
  const auto shown = [&rig] { return rig.proxies->view().routes.at(0); };
  REQUIRE(rig.proxies->drain("p1", true, false).has_value());
  way->set_waits_for_orders(true);
  CHECK(shown().waiting_for_orders == std::vector<std::string>{"alpha"});
  CHECK(says(shown().cause, "waits for the orders of alpha"));
  SUBCASE("the orders end") {
    way->set_waits_for_orders(false);
  }
  SUBCASE("the drain is undone") {
    REQUIRE(rig.proxies->drain("p1", false, false).has_value());
  }
  CHECK(shown().waiting_for_orders.empty());
}

} // namespace cafnode::egress
