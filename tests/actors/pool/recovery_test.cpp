#include "actors/pool/plan/distribution.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

/// The node is not heard for a second, and then goes on with the same run.
void stall(pool_rig& rig, const std::string& node) {
  auto report = rig.up.extract(node);
  rig.pass(1s);
  rig.up.insert(std::move(report));
}

std::int64_t seconds_until_it_has_one(pool_rig& rig, const std::string& node) {
  const auto began = rig.now;
  while (rig.on(node) == 0 && rig.now < began + 2h)
    rig.pass(500ms, 500ms);
  const auto waited = std::chrono::round<std::chrono::seconds>(rig.now - began).count();
  rig.pass(1s);
  return waited;
}

/// The exchange says what has become of this order.
void report_order(pool_rig& rig, int number, venues::order_state state) {
  auto report = rig.state.order("q", std::to_string(number))->latest().report;
  report.order_id = "e" + std::to_string(number);
  report.state = state;
  report.updated_ms = static_cast<std::int64_t>(rig.state.tables().applied);
  rig.write("q-1", orders::command::reported{report, report.updated_ms});
}

} // namespace

SCENARIO("a node that keeps losing its connections gets them back after growing waits") {
  pool_rig rig;
  rig.spec.count = 3;
  rig.join({"a1", "b1", "c1"});
  rig.pass(15s);
  for (const auto wait : {10, 30, 90, 270, 810, 2'430, 3'600, 3'600}) {
    stall(rig, "a1");
    CHECK(std::abs(seconds_until_it_has_one(rig, "a1") - wait) <= 1);
  }
  rig.pass(return_wait::forgotten_after, 500ms);
  stall(rig, "a1");
  CHECK(std::abs(seconds_until_it_has_one(rig, "a1") - 10) <= 1);
}

SCENARIO("a node that has lost its connections twice is passed over when another one is lost") {
  pool_rig rig;
  rig.spec.count = 3;
  rig.join({"a1", "b1", "c1"});
  rig.pass(15s);
  stall(rig, "a1");
  seconds_until_it_has_one(rig, "a1");
  rig.pass(5s);
  stall(rig, "a1");
  WHEN("it goes on") {
    stall(rig, "b1");
    CHECK(rig.on("c1") == 3);
  }
  WHEN("no other is left") {
    rig.up.erase("b1");
    rig.up.erase("c1");
    rig.pass(2s);
    CHECK(rig.on("a1") == 3);
  }
  WHEN("it is restarted: it is a candidate again, and its wait for the balance stays") {
    rig.join({"a1"});
    rig.pass(20s);
    CHECK(rig.on("a1") == 0);
    stall(rig, "b1");
    CHECK(rig.on("a1") != 0);
  }
}

SCENARIO("a takeover stays where it is while it makes progress") {
  constexpr int orders = 10;
  pool_rig rig;
  rig.spec.count = 1;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  for (int each = 0; each < orders; ++each)
    rig.write("q-1", rig.order(std::to_string(each)));
  rig.starts = false;
  rig.up.erase(rig.row("q-1").node);
  rig.pass(1s);
  const auto epoch = rig.row("q-1").epoch;
  REQUIRE(rig.state.ledger("q-1")->book().doubt_count() == orders);
  for (int each = 0; each < 5; ++each) {
    rig.pass(8s);
    REQUIRE(rig.row("q-1").epoch == epoch);
    report_order(rig, each, venues::order_state::open);
  }
  WHEN("it proves no more") {
    rig.pass(11s);
  }
  WHEN("it breaks, and proves the same orders again") {
    for (int again = 0; again < 2; ++again) {
      rig.write("q-1", orders::command::lost{});
      rig.pass(2s);
      report_order(rig, 0, venues::order_state::open);
      rig.pass(2s);
    }
    rig.pass(3s);
  }
  CHECK(rig.row("q-1").epoch == epoch + 1);
}

SCENARIO("a connection with orders in doubt is not moved for the balance") {
  pool_rig rig;
  rig.spec.count = 2;
  rig.join({"a1"});
  rig.pass(1s);
  for (const auto& [id, connection] : {std::pair{"0", "q-1"}, {"1", "q-2"}}) {
    rig.write(connection, rig.order(id));
    rig.write(connection, orders::command::lost{});
  }
  rig.join({"b1"});
  rig.pass(30s);
  CHECK(rig.on("b1") == 0);
  report_order(rig, 0, venues::order_state::open);
  rig.pass(2s);
  CHECK(rig.row("q-1").node == "b1");
}

SCENARIO("a share is taken away by the lease clock, however fast the steady clock runs") {
  pool_rig rig;
  rig.join({"a1", "b1"});
  rig.pass(2s);
  rig.up.erase("a1");
  rig.lease_percent = 90;
  rig.pass(3'300ms);
  CHECK_FALSE(rig.state.tables().nodes.at("a1").has_lapsed);
  rig.pass(300ms);
  CHECK(rig.state.tables().nodes.at("a1").has_lapsed);
}

SCENARIO("a connection that waits for credits is passed over, and its latency stays the exchange's") {
  pool_rig rig;
  rig.spec.count = 2;
  rig.join({"a1"});
  rig.pass(1s);
  rig.say("a1", command::connection_report{"q-1", 1, true, true, true, {}, 1'000});
  rig.say("a1", command::connection_report{"q-2", 1, true, true, true, {}, 5'000});
  const auto first = [&rig] {
    return responders(rig.state.tables(), rig.seen, rig.spec, {}, "q-1").front().connection;
  };
  CHECK(first() == "q-1");
  rig.up["a1"].waits = {{"q-1", 300'000}, {"q-2", 7}};
  rig.pass(100ms);
  CHECK(first() == "q-2");
  CHECK(rig.row("q-1").said.latency_us == 1'000);
  const auto said = pool_state::recall(rig.state.checkpoint())->tables().nodes.at("a1").said;
  CHECK((said.wait_of("q-1") == 300'000 && said.wait_of("q-2") == 7));
  CHECK(said.reaches.size() == 1);
}

} // namespace cafnode::pool
