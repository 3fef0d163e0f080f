#include "tests/actors/egress/guard_rig.hpp"

#include <algorithm>

namespace cafnode::egress {

TEST_CASE("after a 403 nothing is dialed or asked for ten minutes, and open sockets go on") {
  guard_rig rig;
  const auto trade = rig.open(rig.guard());
  trade->peer->handler.on_link_open();
  const auto unwritten = rig.ask(rig.guard());
  rig.get_banned();
  CHECK(rig.events() == std::vector<std::string>{"egress_banned!"});
  CHECK(says(rig.hindrance(), "status 403 until 2027-01-15 08:10:15 UTC"));
  CHECK(says(rig.hindrance(), "does not serve that place"));
  CHECK(!unwritten->may_write());
  CHECK(trade->link->send("cancel"));
  CHECK(trade->peer->sent.size() == 1);
  rig.pass(10min);
  const auto socket = rig.open(rig.guard());
  const auto request = rig.ask(rig.guard());
  CHECK(!socket->closed);
  rig.pass(1min);
  CHECK(!socket->peer->is_dialed);
  CHECK(says(socket->closed.value_or(net::close_info{}).detail, "has banned"));
  CHECK(!request->has_left());
  CHECK(says(request->failure(), "has banned"));
  CHECK(rig.hindrance().empty());
}

TEST_CASE("a 403 at the upgrade bans every entry that has one of the hosts, and no other") {
  guard_rig rig;
  const auto socket = rig.open(rig.guard());
  socket->end(net::close_cause::upgrade_refused, 403, 48h);
  CHECK(says(socket->closed.value_or(net::close_info{}).detail, "has banned"));
  CHECK(socket->closed.value_or(net::close_info{}).retry_after == 0ms);
  CHECK(rig.ban_left() == 48h + 5s);
  rig.exchange.url.host = "other.test";
  CHECK(rig.guard().is_banned());
  rig.exchange.url.hosts.clear();
  CHECK(!rig.guard().is_banned());
}

TEST_CASE("other statuses are no ban, and a venue without address rules is not guarded") {
  guard_rig rig;
  rig.ask(rig.guard())->answer(503);
  rig.open(rig.guard())->end(net::close_cause::upgrade_refused, 429);
  rig.exchange.venue = conf::venue::deribit;
  CHECK(!rig.guard().is_active());
  rig.open(rig.guard())->end(net::close_cause::upgrade_refused, 403);
  CHECK(rig.ban_left() == 0ms);
  CHECK(rig.note.empty());
}

TEST_CASE("a late 403 prolongs the ban without another alert") {
  guard_rig rig;
  const auto slow = rig.ask(rig.guard());
  rig.get_banned();
  rig.pass(30s);
  slow->answer(403);
  CHECK(rig.ban_left() == 605s);
  CHECK(std::ranges::count(rig.events(), "egress_banned!") == 1);
}

TEST_CASE("after a ban one tries first; the wait doubles to an hour while it fails") {
  guard_rig rig;
  rig.get_banned();
  for (const auto next : {20min, 40min, 60min, 60min}) {
    rig.pass(rig.ban_left());
    const auto first = rig.open(rig.guard());
    const auto second = rig.open(rig.guard());
    REQUIRE(first->peer->is_dialed);
    CHECK(says(rig.hindrance(), "tries first"));
    first->end(net::close_cause::upgrade_refused, 403);
    rig.pass(1s);
    CHECK(!second->peer->is_dialed);
    CHECK(rig.ban_left() == next + 4s);
  }
  rig.pass(rig.ban_left());
  static_cast<void>(rig.events());
  CHECK_MESSAGE(rig.open(rig.guard())->peer->is_dialed, "it is dropped without an answer");
  const auto first = rig.open(rig.guard());
  const auto second = rig.ask(rig.guard());
  CHECK(!second->has_left());
  first->peer->handler.on_link_open();
  rig.pass(50ms);
  REQUIRE(second->has_left());
  CHECK(rig.events() == std::vector<std::string>{"egress_recovered!"});
  second->answer(403);
  CHECK(rig.ban_left() == 605s);
}

TEST_CASE("a ban holds after a restart, even under another name, and for nodes that share the address") {
  guard_rig heard{0, "tokyo-1", "192.0.2.1"};
  heard.get_banned();
  guard_rig restarted{0, "tokyo-1", "192.0.2.9"};
  guard_rig beside{0, "tokyo-2", "192.0.2.1"};
  guard_rig elsewhere{0, "london-1"};
  for (auto* each : {&restarted, &beside, &elsewhere}) {
    each->pass(1min);
    each->read(heard.note);
  }
  CHECK(restarted.ban_left() == 545s);
  CHECK(beside.ban_left() == 545s);
  CHECK(elsewhere.hindrance().empty());
  beside.pass(545s);
  CHECK(says(beside.hindrance(), "tries first"));
  beside.pass(3s);
  CHECK(beside.hindrance().empty());
}

TEST_CASE("a lift reaches other nodes, no old copy undoes it, and a new ban does") {
  guard_rig first{0, "tokyo-1", "192.0.2.1"};
  guard_rig second{0, "tokyo-2", "192.0.2.1"};
  first.get_banned();
  const auto stale = first.note;
  second.read(stale);
  CHECK(second.proxies->lift("other") == 0);
  CHECK(second.proxies->lift("deribit") == 1);
  CHECK(second.hindrance().empty());
  const auto lifted = second.note;
  first.read(lifted);
  first.read(stale);
  CHECK(first.ban_left() == 0ms);
  second.get_banned();
  first.read(second.note);
  first.read(lifted);
  CHECK(first.ban_left() > 10min);
  const auto version = second.state().bans.version();
  second.read(first.state().bans.written(first.clock.at));
  CHECK(second.state().bans.version() <= version + 2); // the other node's own names
}

TEST_CASE("a ban that was lifted a while ago holds up no start") {
  guard_rig heard{0, "tokyo-1", "192.0.2.1"};
  heard.get_banned();
  CHECK(heard.proxies->lift("deribit") == 1);
  guard_rig restarted{0, "tokyo-1", "192.0.2.1"};
  restarted.pass(1min);
  restarted.read(heard.note);
  CHECK(restarted.hindrance().empty());
}

TEST_CASE("a node tells its cluster which pools wait for a ban, until a try has passed") {
  guard_rig rig;
  const auto standing = [&rig] {
    node_claims claims;
    rig.state().add_banned_pools(claims, rig.now());
    share_ledger ledger{"london-1", 1};
    ledger.saw("tokyo-1", read_claims(written(claims)), 1);
    return ledger.standing("tokyo-1", "quotes").value_or(node_standing{});
  };
  CHECK(!standing().is_banned);
  rig.get_banned();
  CHECK(standing().ready_permille == 0);
  rig.pass(rig.ban_left());
  CHECK(standing().is_banned);
  rig.ask(rig.guard())->answer(200);
  CHECK(!standing().is_banned);
}

TEST_CASE("a starting node waits for the log, but not for ever") {
  guard_rig rig;
  rig.state().addresses.await_log(rig.now() + 3s);
  const auto socket = rig.open(rig.guard());
  rig.pass(2s);
  CHECK(!socket->peer->is_dialed);
  rig.pass(1s);
  CHECK(socket->peer->is_dialed);
}

TEST_CASE("requests and dials stay within their windows, and a quarter is kept for orders") {
  guard_rig rig;
  const auto count = [](auto has_left) {
    int left = 0;
    while (left < 1000 && has_left())
      ++left;
    return left;
  };
  CHECK(count([&] { return rig.ask(rig.guard(nullptr, purpose::other))->has_left(); }) == 360);
  CHECK(count([&] { return rig.ask(rig.guard())->has_left(); }) == 120);
  CHECK(count([&] { return rig.open(rig.guard())->peer->is_dialed; }) == 400);
  const auto early = rig.ask(rig.guard());
  rig.pass(5s);
  CHECK(says(early->failure(), "480 requests in 5 s"));
  const auto late = rig.ask(rig.guard());
  CHECK(!late->has_left());
  rig.pass(500ms);
  CHECK(late->has_left());
  rig.pass(5min);
  CHECK(says(rig.hindrance(), "400 dials in 300 s"));
  rig.pass(25s);
  CHECK(rig.hindrance().empty());
}

TEST_CASE("a link that is closed while it waits is never dialed") {
  guard_rig rig;
  rig.state().addresses.await_log(rig.now() + 1s);
  const auto socket = rig.open(rig.guard());
  socket->link->close(1000, "");
  rig.pass(2s);
  CHECK(!socket->peer->is_dialed);
  CHECK(socket->closed.value_or(net::close_info{}).cause == net::close_cause::by_us);
}

TEST_CASE("through a proxy the venue's 403 is a ban of that address: no check ends it, and no other is taken") {
  guard_rig rig{2};
  auto way = rig.take("alpha");
  auto feed = rig.open(rig.guard(way));
  feed->peer->handler.on_link_open();
  rig.open(rig.guard(way))->end(net::close_cause::upgrade_refused, 403);
  CHECK(rig.route_of("p1").state == proxy_state::banned);
  CHECK(std::ranges::count(rig.events(), "egress_banned!") == 1);
  feed->link->send("ping");
  CHECK(feed->peer->sent.size() == 1);
  CHECK(rig.hindrance().empty());
  feed.reset();
  way.reset();
  CHECK(rig.proxies->check("p1").has_value());
  CHECK(
      std::ranges::none_of(rig.state().checks.due(rig.now()), [](const auto& each) { return each.on->id() == "p1"; }));
  CHECK(says(rig.refusal("alpha"), "the proxy p1 with status 403"));
  guard_rig restarted{2};
  restarted.read(rig.note);
  CHECK(says(restarted.refusal("alpha"), "the proxy p1 with status 403"));
  CHECK(rig.proxies->lift("p1") == 1);
  CHECK(rig.refusal("alpha") == "it has p1");
}

TEST_CASE("a proxy's address keeps to its share of requests and sockets, and checks to a quarter of its dials") {
  guard_rig rig{1};
  rig.exchange.rate.address_connections = 20;
  rig.apply();
  const auto way = rig.take("alpha");
  int left = 0;
  for (int each = 0; each < 500; ++each) {
    left += rig.ask(rig.guard(way))->has_left() ? 1 : 0;
    rig.pass(10ms);
  }
  CHECK(left > 100);
  CHECK(left <= 120);
  std::vector<std::shared_ptr<void>> kept{way->reserve_socket(), way->reserve_socket(), way->reserve_socket()};
  CHECK(kept.back() != nullptr);
  CHECK(way->reserve_socket() == nullptr);
  kept.clear();
  rig.pass(1s);
  CHECK(way->reserve_socket() != nullptr);
  rig.state().checks.checked(*rig.state().checks.due(rig.now()).at(0).on, rig.now());
  CHECK(rig.route_of("p1").check_at > rig.now() + 10s);
}

TEST_CASE("after a lift a connection waits briefly for the check of its key, before it takes a backup") {
  guard_rig rig{2};
  rig.configs[1].role = conf::proxy_role::backup;
  rig.start();
  rig.open(rig.guard(rig.take("alpha")))->end(net::close_cause::upgrade_refused, 403);
  rig.route_of("p1").logins.clear(); // as after a restart
  CHECK(says(rig.refusal("alpha"), "the proxy p1 with status 403"));
  CHECK(rig.proxies->lift("p1") == 1);
  CHECK(rig.refusal("alpha") == "a proxy of the group default is being checked after its ban");
  SUBCASE("the check passes") {
    rig.route_of("p1").logins["key"].is_accepted = true;
    CHECK(rig.refusal("alpha") == "it has p1");
  }
  SUBCASE("the check takes too long") {
    rig.pass(2s);
    CHECK(rig.refusal("alpha") == "it has p2");
  }
}

TEST_CASE("format 2 of bans and claims stays readable, and what is written of bans is bounded") {
  const base::moment at{base::time_point{1h}, base::wall_time{1s}};
  ban_table bans;
  using namespace std::string_view_literals;
  REQUIRE(bans.merge("\x02\x00\x00\x0d\x01\x07\xd0\x0f\xf0\x2e\x01\x93\x03\x00\x01\x01q"sv, at));
  CHECK(bans.awaited_by("q", at.steady + 1999ms) == 7);
  CHECK(!bans.find(7, at.steady)->is_refusal());
  CHECK(bans.find(7, at.steady + 2s) == nullptr);
  CHECK(read_claims("\x02\x09\x00\x00\x01\x01q"sv) == node_claims{2, 9, {}, {}, {"q"}});
  CHECK(!bans.merge("\x02\x00\x00\x01\x05"sv, at));
  for (budget_id name = 1; name < 2000; ++name) {
    bans.add(name << 36U, 0, {}, at, {.ban_status = 403, .ban_lasts = 10min});
    bans.add_waiting(name << 36U, std::string(60, 'x'), at.steady);
  }
  CHECK(bans.written(at).size() <= ban_table::written_bytes_max);
}

} // namespace cafnode::egress
