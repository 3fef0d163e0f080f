#include "tests/actors/egress/egress_rig.hpp"

#include <algorithm>

namespace cafnode::egress {

namespace {

/// The exchange answers alpha's upgrade through p1 so.
void ban_alpha(egress_rig& rig, std::uint16_t status, std::chrono::milliseconds retry_after = {}) {
  const auto way = rig.take("alpha");
  REQUIRE(way->proxy_id() == "p1");
  rig.dial(*way)->end(net::close_cause::upgrade_refused, status, retry_after);
}

} // namespace

TEST_CASE("a ban is waited out on the same address, with an alert, whatever an operator does") {
  egress_rig rig;
  rig.start();
  ban_alpha(rig, 429, 60s);
  CHECK(std::ranges::count(rig.events(), "egress_banned!") == 1);
  CHECK(rig.proxies->check("p1").has_value());
  CHECK(rig.proxies->drain("p1", true, false).has_value());
  rig.pass(59s);
  CHECK(says(rig.refusal("alpha"), "has banned the address"));
  CHECK(
      std::ranges::none_of(rig.state().checks.due(rig.now()), [](const auto& each) { return each.on->id() == "p1"; }));
  CHECK(rig.proxies->drain("p1", false, false).has_value());
  rig.pass(1s);
  CHECK(rig.refusal("alpha") == "it has p1");
}

TEST_CASE("nothing without a login leaves a banned address, and its connections do not rotate away") {
  egress_rig rig{2};
  rig.start();
  const auto feed = rig.take("feed", purpose::market_data);
  const auto socket = rig.dial(*feed);
  socket->peer->handler.on_link_open();
  feed->over_rate(100s);
  socket->link->send("read");
  const auto second = rig.dial(*feed);
  rig.pass(99s);
  CHECK(socket->peer->sent.empty());
  CHECK(!second->peer->is_dialed);
  CHECK(!feed->successor());
  rig.pass(2s);
  CHECK(socket->peer->sent.size() == 1);
}

TEST_CASE("a spent budget that names no wait holds an address for seconds, however often it happens") {
  egress_rig rig{1};
  rig.start();
  const auto feed = rig.take("feed", purpose::market_data);
  for (int times = 0; times < 3; ++times) {
    feed->over_rate(0s);
    rig.pass(4s);
    CHECK(rig.state().bans.find(rig.state().holds.all().begin()->second.on->budget_name, rig.now()) != nullptr);
    rig.pass(1s);
    CHECK(rig.state().bans.find(rig.state().holds.all().begin()->second.on->budget_name, rig.now()) == nullptr);
  }
}

TEST_CASE("a connection whose successor meets a ban takes no third address") {
  egress_rig rig{3};
  rig.start();
  auto feed = rig.take("feed", purpose::market_data);
  REQUIRE(rig.proxies->drain(rig.state().holds.all().begin()->second.on->id(), true, false).has_value());
  rig.pass(1s);
  auto next = feed->successor();
  REQUIRE(next);
  next->over_rate(100s);
  next = nullptr;
  feed = nullptr;
  CHECK(says(rig.refusal("feed"), "has banned the address"));
}

TEST_CASE("a ban and who waits for it outlast the process") {
  egress_rig first;
  std::string saved;
  first.state().save = [&saved](std::string bytes) { saved = std::move(bytes); };
  first.start();
  ban_alpha(first, 418, 100s);
  egress_rig second;
  second.clock.at.wall = first.clock.at.wall + 20s;
  REQUIRE(second.state().bans.merge(saved, second.clock.at));
  second.start();
  second.pass(69s);
  CHECK(says(second.refusal("alpha"), "status 418"));
  CHECK(second.refusal("bravo") == "it has p2");
  second.pass(1s);
  CHECK(says(second.refusal("alpha"), "it has"));
}

TEST_CASE("a refused address waits for a person, who checks it again or drains it") {
  egress_rig rig{2};
  rig.start();
  ban_alpha(rig, 451);
  rig.pass(9min);
  CHECK(says(rig.refusal("alpha"), "refuses the address"));
  SUBCASE("check") {
    CHECK(rig.proxies->check("p1").has_value());
    CHECK(rig.refusal("alpha") == "it has p1");
  }
  SUBCASE("drain") {
    CHECK(rig.proxies->drain("p1", true, false).has_value());
    CHECK(rig.refusal("alpha") == "it has p2");
  }
}

TEST_CASE("a ban without a time doubles, and a busy exchange bans nobody") {
  egress_rig rig{1};
  rig.start();
  ban_alpha(rig, 503);
  CHECK(rig.route_of("p1").tier == tier::primary);
  for (const auto lasts : {30s, 60s, 120s}) {
    ban_alpha(rig, 429);
    rig.pass(lasts - 1s);
    CHECK(rig.route_of("p1").state == proxy_state::banned);
    rig.pass(1s);
  }
}

TEST_CASE("copies of the table merge in any order, and the longer ban holds") {
  const hand_clock clock;
  ban_table one;
  ban_table other;
  one.add(7, 429, 100s, clock.at);
  one.add_waiting(7, "quotes-1", clock.at.steady);
  one.set_drained("p1", true, clock.at);
  other.add(7, 429, 10s, clock.at + 1s);
  other.set_drained("p1", false, clock.at + 1s);
  const auto at = clock.at + 2s;
  const auto first = one.written(at);
  REQUIRE(one.merge(other.written(at), at));
  REQUIRE(other.merge(first, at));
  for (const auto* each : {&one, &other}) {
    CHECK(each->awaited_by("quotes-1", clock.at.steady + 99s) == 7);
    CHECK(!each->is_drained("p1"));
  }
  const auto version = one.version();
  one.merge(other.written(at), at);
  CHECK_MESSAGE(one.version() == version, "or nodes would write to the log for ever");
  CHECK(!one.merge("\xff\xff", at));
}

TEST_CASE("the table fits into one value of the log, and keeps the bans that connections wait for") {
  const hand_clock clock;
  ban_table full;
  for (budget_id each = 1; each <= 5'000; ++each)
    full.add(each << 32U, 429, 100s, clock.at);
  full.add_waiting(budget_id{5'000} << 32U, "quotes-1", clock.at.steady);
  for (std::size_t each = 0; each < ban_table::drains_max; ++each)
    CHECK(full.set_drained(fmt::format("{:097}", each), true, clock.at));
  CHECK(!full.set_drained("more", true, clock.at));
  const auto bytes = full.written(clock.at);
  CHECK(bytes.size() <= ban_table::written_bytes_max);
  ban_table copy;
  copy.merge(bytes, clock.at);
  CHECK(copy.awaited_by("quotes-1", clock.at.steady) != 0);
}

TEST_CASE("format 1 of bans and claims stays readable") {
  const base::moment at{base::time_point{1h}, base::wall_time{1s}};
  ban_table bans;
  REQUIRE(bans.merge("\x01\x01\x07\xd0\x0f\xf0\x2e\x01\xad\x03\x01\x01q\x01\x02p1\x02\x01", at));
  CHECK(bans.awaited_by("q", at.steady + 1999ms) == 7);
  CHECK(bans.find(7, at.steady + 2s) == nullptr);
  CHECK(bans.is_drained("p1"));
  CHECK(read_claims("\x01\x09\x01\x07\x02\xf4\x03\x01\x01\x01q\xe8\x07\x04") ==
        node_claims{1, 9, {{7, {2, 500}, 1}}, {{"q", 1000, 4}}});
  CHECK(budget_of(budget_scope::address, "test.deribit.com:443", "192.0.2.7") == 227122566476473U);
}

TEST_CASE("of two bans that end within a second the later end holds, and copies do not lengthen it") {
  const hand_clock clock;
  ban_table longer;
  ban_table later;
  longer.add(7, 429, 10s, clock.at);
  longer.add_waiting(7, "quotes-1", clock.at.steady);
  later.add(7, 429, 9s, clock.at + 200ms);
  const auto at = clock.at + 1s;
  const auto before = later.version();
  REQUIRE(later.merge(longer.written(at), at, 250ms));
  CHECK(later.version() == before);
  for (int copies = 0; copies < 10; ++copies) {
    REQUIRE(longer.merge(later.written(at), at, 250ms));
    REQUIRE(later.merge(longer.written(at), at, 250ms));
    CHECK(later.awaited_by("quotes-1", clock.at.steady + 10'249ms) == 7);
    CHECK(later.find(7, clock.at.steady + 10'249ms) != nullptr);
    CHECK(later.find(7, clock.at.steady + 10'250ms) == nullptr);
  }
}

TEST_CASE("the ban of one node's probe holds back the probes of the others, and delays no drain") {
  auto probe = egress_rig::request("quotes-probe", purpose::other);
  probe.is_pooled = true;
  egress_rig first;
  egress_rig second{3, "tokyo-2"};
  first.start();
  second.start();
  const auto elsewhere = second.take("feed", purpose::market_data);
  auto own = second.proxies->acquire(probe).value();
  const auto banned = first.proxies->acquire(probe).value();
  REQUIRE(own->proxy_id() != banned->proxy_id());
  first.dial(*banned)->end(net::close_cause::upgrade_refused, 429, 60s);
  second.state().merge_bans(first.state().bans.written(first.clock.at), second.clock.at);
  CHECK(!second.dial(*own)->peer->is_dialed);
  CHECK(!own->must_yield());
  REQUIRE(second.proxies->drain(own->proxy_id(), true, false).has_value());
  CHECK(own->must_yield());
  own = nullptr;
  second.pass(60s);
  CHECK(!second.proxies->acquire(probe).has_value());
  second.pass(1s);
  CHECK(second.proxies->acquire(probe).has_value());
}

TEST_CASE("a short ban whose end the exchange has named does not double the next one") {
  ban_table bans;
  const base::moment start{base::time_point{1h}, base::wall_time{1000h}};
  bans.add(1, 429, 7s, start);
  bans.add(1, 429, 0s, start + 14s);
  CHECK(bans.find(1, start.steady + 14s)->until == start.steady + 44s);
  bans.add(1, 429, 0s, start + 50s);
  CHECK(bans.find(1, start.steady + 50s)->until == start.steady + 110s);
}

} // namespace cafnode::egress
