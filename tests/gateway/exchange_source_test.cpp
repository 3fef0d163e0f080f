#include "gateway/market/relay_source.hpp"
#include "tests/gateway/source_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway::samples {

namespace {

using path_set = std::multiset<std::string>;
using venues::refusal_reason;

void go_live_on_a(source_rig& rig) {
  rig.pass_checks();
  rig.pass(3s);
  REQUIRE(rig.paths() == path_set{"a"});
  REQUIRE(rig.last_trade != 0);
  rig.jumps = 0;
}

void ask_to_rotate(source_rig& rig) {
  REQUIRE(rig.proxies->rotate("a").value() == 1);
}

void check_no_gap(const source_rig& rig) {
  CHECK(rig.stale_marks == 0);
  CHECK(rig.jumps == 0);
  CHECK(rig.last_trade + 100 > rig.traded);
}

} // namespace

SCENARIO("a source without a proxy waits, says why, and dials nothing") {
  source_rig rig;
  rig.read();
  rig.pass(5s);
  CHECK(rig.dialed.empty());
  CHECK(rig.source->trouble().starts_with("it waits for a proxy: "));
  CHECK(rig.answers[refusal_reason::not_live] == 1);
  go_live_on_a(rig);
  CHECK(rig.source->trouble().empty());
}

SCENARIO("a rotation brings each trade once, whichever proxy is slower") {
  source_rig rig;
  WHEN("the old one is") {
    rig.lags["a"] = 700ms;
  }
  WHEN("the new one is") {
    rig.lags["b"] = 700ms;
  }
  go_live_on_a(rig);
  ask_to_rotate(rig);
  rig.pass(4s);
  CHECK(rig.paths() == path_set{"b"});
  check_no_gap(rig);
}

SCENARIO("a successor that does not become live is dropped, and the old connection goes on") {
  source_rig rig;
  rig.lags["b"] = 1h;
  go_live_on_a(rig);
  ask_to_rotate(rig);
  rig.pass(1s);
  REQUIRE(rig.paths() == path_set{"a", "b"});
  rig.pass(5s);
  CHECK(rig.paths() == path_set{"a"});
  check_no_gap(rig);
}

SCENARIO("the old connection stays until its reads are answered") {
  source_rig rig;
  rig.read_time = 3s;
  go_live_on_a(rig);
  rig.read();
  ask_to_rotate(rig);
  rig.pass(2s);
  CHECK(rig.paths() == path_set{"a", "b"});
  rig.pass(2s);
  CHECK(rig.answers[refusal_reason::none] == 1);
  CHECK(rig.paths() == path_set{"b"});
  check_no_gap(rig);
}

SCENARIO("a source follows its group to none and back without a gap") {
  source_rig rig;
  go_live_on_a(rig);
  rig.use_group("none");
  rig.pass(1s);
  CHECK(rig.paths() == path_set{"direct"});
  rig.use_group("default");
  rig.pass(1s);
  CHECK(rig.paths() == path_set{"a"});
  check_no_gap(rig);
}

SCENARIO("a live connection stays while its new group has no proxy, and nothing more is dialed directly") {
  source_rig rig;
  rig.use_group("none");
  rig.pass(1s);
  rig.use_group("default");
  rig.pass(20s);
  CHECK(rig.paths().size() == 1);
  CHECK(rig.dialed == std::vector<std::string>{"direct"});
  CHECK(rig.stale_marks == 0);
}

SCENARIO("reads beyond the address's budget are refused in time, and cost no market data") {
  source_rig rig;
  go_live_on_a(rig);
  for (std::size_t each = 0; each <= exchange_source::reads_max; ++each)
    rig.read();
  CHECK(rig.answers[refusal_reason::too_many_requests] == 1);
  rig.pass(6s);
  CHECK(rig.answers[refusal_reason::none] == rig.reads_sent);
  CHECK(rig.reads_sent < 40);
  CHECK(rig.answers[refusal_reason::over_budget] + rig.reads_sent == exchange_source::reads_max);
  check_no_gap(rig);
}

TEST_CASE("a relayed node keeps asking for the mark prices that its limits read, and for no others") {
  source_rig rig;
  topic_table relayed{"deribit"};
  auto loop = rig.loop;
  relay_source relay{loop, {"other", {}, "token"}, relayed, [](const topic*) {}};
  loop.wake = [&] { rig.loop.post_after({}, [&relay] { relay.step(); }); }; // as its actor does
  const topic_reader reader{relayed.want({topic_kind::ticker, "only-read"}, rig.at), {}};
  for (int tick = 0; tick < 20; ++tick) {
    static_cast<void>(relayed.want({topic_kind::ticker, "limited"}, rig.at, true));
    rig.pass(100ms);
    relay.tick();
  }
  CHECK(rig.marks_asked.size() >= 4); // more often than the other node forgets them
  for (const auto& each : rig.marks_asked)
    CHECK(each == R"(["limited"])");
}

} // namespace cafnode::gateway::samples
