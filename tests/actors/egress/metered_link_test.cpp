#include "tests/actors/egress/egress_rig.hpp"

namespace cafnode::egress {

TEST_CASE("a link goes through its proxy, and messages without a login keep to a fifth of the limit, in order") {
  egress_rig rig{1};
  rig.start();
  const auto socket = rig.dial(*rig.take("feed", purpose::market_data));
  CHECK(socket->peer->options.proxy->name == "p1");
  socket->peer->handler.on_link_open();
  socket->peer->handler.on_link_frame();
  for (int each = 0; each < 100; ++each)
    CHECK(socket->link->send(std::to_string(each)));
  CHECK(socket->peer->sent.size() == 14); // and the dial; a quarter of 20 is kept for orders
  CHECK(socket->link->queued_bytes() > 0);
  rig.pass(10s);
  CHECK(socket->peer->sent.size() == 54);
  CHECK(socket->peer->sent.back() == "53");
  CHECK_MESSAGE(rig.dial(*rig.take("alpha"), true)->peer->is_dialed, "orders do not wait behind them");
}

TEST_CASE("after its login a session is not charged, so no cancel waits for the address") {
  egress_rig rig{1};
  rig.start();
  const auto socket = rig.dial(*rig.take("alpha"), true);
  socket->peer->handler.on_link_open();
  socket->link->send("login");
  socket->peer->handler.on_link_frame();
  for (int each = 0; each < 100; ++each)
    socket->link->send("cancel");
  CHECK(socket->peer->sent.size() == 101);
  CHECK(rig.route_of("p1").requests == 2);
}

TEST_CASE("a proxy's own limit lowers the budget, which is empty when the process starts") {
  egress_rig rig{1};
  rig.configs[0].max_rate_limit_per_second = 5;
  rig.apply();
  auto& budget = *rig.route_of("p1").budget;
  CHECK(budget.take_request(purpose::orders, rig.now()) == 1s);
  CHECK(rig.proxies->view().routes.at(0).requests_per_minute_max == 60);
}

TEST_CASE("under a very low limit a login is dialed only when it can be sent at once, and checks grow rare") {
  egress_rig rig{1};
  rig.configs[0].max_rate_limit_per_second = 1;
  rig.start();
  const auto socket = rig.dial(*rig.take("alpha"), true);
  CHECK(!socket->peer->is_dialed);
  rig.pass(6s);
  REQUIRE(socket->peer->is_dialed);
  socket->peer->handler.on_link_open();
  socket->link->send("heartbeats");
  socket->link->send("login");
  CHECK(socket->peer->sent.size() == 2);
  rig.state().checks.checked(*rig.state().checks.due(rig.now()).at(0).on, rig.now());
  CHECK(rig.route_of("p1").check_at > rig.now() + 17s);
}

TEST_CASE("what waits for the budget is bounded") {
  egress_rig rig{1};
  rig.start();
  const auto socket = rig.dial(*rig.take("feed", purpose::market_data), false, {1000, 100});
  socket->peer->handler.on_link_open();
  int taken = 0;
  while (socket->link->send("0123456789"))
    ++taken;
  CHECK(taken == 24);
  CHECK(!socket->closed);
  rig.pass(1ms);
  CHECK(socket->closed.value_or(net::close_info{}).cause == net::close_cause::queue_full);
}

TEST_CASE("a second socket of a connection takes no place that another connection holds, and gives up in time") {
  egress_rig rig{1};
  rig.exchange.rate.address_connections = 10;
  rig.start();
  const auto first = rig.take("alpha");
  const auto second = rig.take("bravo");
  const auto main = rig.dial(*first);
  const auto side = rig.dial(*first);
  rig.pass(11s);
  CHECK(!side->peer->is_dialed);
  CHECK(says(side->closed.value_or(net::close_info{}).detail, "as many sockets as its budget allows"));
  CHECK(rig.route_of("p1").health.failures() == 0);
  CHECK(rig.dial(*second)->peer->is_dialed);
}

TEST_CASE("a socket that fell silent counts until the exchange has missed its heartbeat") {
  egress_rig rig{1};
  rig.exchange.rate.address_connections = 5;
  rig.start();
  {
    const auto way = rig.take("alpha");
    const auto socket = rig.dial(*way);
    socket->peer->handler.on_link_open();
    way->fell_silent("nothing came");
  }
  rig.pass(29s);
  CHECK(says(rig.refusal("alpha"), "no proxy"));
  rig.pass(1s);
  CHECK(rig.refusal("alpha") == "it has p1");
}

TEST_CASE("dials get a spent budget in turn: sessions with orders as they came, then market data, then checks") {
  const hand_clock clock;
  auto now = clock.at.steady;
  address_budget budget{{6, 4'000, 1'000}, {6, 1000}, now};
  std::vector<dial_request> waiting{{1, dial_rank::check, purpose::other},
                                    {2, dial_rank::other, purpose::market_data},
                                    {4, dial_rank::orders, purpose::orders, requests_of_login},
                                    {3, dial_rank::orders, purpose::orders, requests_of_login}};
  for (const auto& each : waiting)
    budget.wait_in_queue(each, now);
  std::swap(waiting[2], waiting[3]); // who asks first makes no difference
  std::vector<std::uint64_t> served;
  for (; now < clock.at.steady + 10s; now += 25ms)
    std::erase_if(waiting, [&](const dial_request& each) {
      budget.wait_in_queue(each, now);
      if (!budget.has_turn(each, now))
        return false;
      budget.leave_queue(each.hold);
      for (auto left = each.requests; left > 0; --left)
        CHECK(budget.take_request(each.purpose, now) == 0s);
      served.push_back(each.hold);
      return true;
    });
  CHECK(served == std::vector<std::uint64_t>{4, 3, 2, 1});
}

TEST_CASE("a session that waits for its turn holds up later dials only while it asks") {
  egress_rig rig{1};
  rig.configs[0].max_rate_limit_per_second = 1;
  rig.start(); // with two requests
  auto session = rig.take("alpha");
  const auto feed = rig.take("feed", purpose::market_data);
  rig.pass(4900ms);
  REQUIRE(session->ask_turn());
  rig.pass(150ms);
  CHECK(!session->ask_turn());
  rig.pass(1250ms);
  CHECK_MESSAGE(!feed->ask_turn(), "the session waits for something else");
  const auto socket = rig.dial(*feed);
  REQUIRE(session->ask_turn());
  const auto later = rig.take("bravo");
  for (int tick = 0; tick < 40; ++tick) {
    rig.pass(100ms);
    CHECK(later->ask_turn());
    if (!session->ask_turn())
      break;
  }
  CHECK(!session->ask_turn());
  session = nullptr;
  CHECK(!later->ask_turn());
}

TEST_CASE("a key is checked only through a proxy whose address has the requests for it") {
  egress_rig rig{2};
  rig.start();
  for (const auto* id : {"p1", "p2"})
    rig.route_of(id).logins.clear();
  while (rig.route_of("p1").budget->take_request(purpose::orders, rig.now()) == 0s) {
  }
  const auto due = rig.state().checks.due(rig.now());
  REQUIRE(due.at(0).user.entry);
  CHECK(due.at(0).on->id() == "p2");
}

TEST_CASE("the checks of all proxies of one address share a quarter of its requests") {
  egress_rig rig{2};
  for (auto& each : rig.configs) {
    each.host = "one.test";
    each.max_rate_limit_per_second = 1;
  }
  rig.start();
  rig.state().checks.checked(*rig.state().checks.due(rig.now()).at(0).on, rig.now());
  CHECK(rig.route_of("p1").check_at > rig.now() + 35s);
}

TEST_CASE("a session with orders takes the place of market data rather than an ejected proxy") {
  egress_rig rig{2};
  rig.exchange.rate.address_connections = 5;
  rig.start();
  auto feed = rig.take("feed", purpose::market_data);
  rig.fail("p2", 2);
  CHECK(says(rig.refusal("alpha"), "waits for market data"));
  CHECK(feed->must_yield());
  SUBCASE("it yields") {
    feed = nullptr;
    CHECK(rig.refusal("alpha") == "it has p1");
  }
  SUBCASE("it stays") {
    rig.pass(2s);
    CHECK(rig.refusal("alpha") == "it has p2");
  }
}

} // namespace cafnode::egress
