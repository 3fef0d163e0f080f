#include "actors/pool/pool_board.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("the log raises an alarm only if the owner that found it is lost before it has done so") {
  pool_rig rig;
  rig.join({"a1"});
  rig.pass(1s);
  rig.write("q-1", orders::command::alarm_found{"told", "1", "/q-1", "a stop has ended"});
  rig.write("q-1", orders::command::alarm_found{"untold", "2", "/q-1", "a second order"});
  rig.write("q-1", orders::command::alarm_raised{"told"});
  CHECK(rig.told(happened::order_alarm) == 0);
  rig.state = pool_state::recall(rig.state.checkpoint()).value();
  for (int loss = 0; loss < 2; ++loss)
    rig.decree(command::assign{"q-1", rig.row("q-1").epoch, {}, move_cause::lost, "its node is lost"});
  REQUIRE(rig.told(happened::order_alarm) == 1);
  const auto alarm = *std::ranges::find(rig.events, happened::order_alarm, &observe::event::kind);
  CHECK(alarm.cause == "a second order");
  CHECK(alarm.fields.front() == observe::kv("label", "untold"));
}

SCENARIO("the alarms that wait in the log have a bound") {
  pool_rig rig;
  rig.join({"a1"});
  rig.pass(1s);
  for (std::size_t count = 0; count <= pool_state::alarms_max; ++count)
    rig.write("q-1", orders::command::alarm_found{std::to_string(count), {}, "/q-1", "a stray"});
  CHECK(rig.row("q-1").alarms.size() == pool_state::alarms_max);
}

SCENARIO("a pool's call for help outlives its keeper, and so does its acknowledgement") {
  const auto journal = std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  const auto next_keeper = [&journal] {
    auto picture = std::make_shared<pool_picture>();
    picture->keep_calls_in(journal);
    return picture;
  };
  const observe::field_list fields{observe::kv("orders", 3U), observe::kv("ratio", 0.5), observe::kv("node", "a1")};
  const base::moment raised_at{{}, base::wall_time{1'800'000'000s}};
  CHECK_FALSE(next_keeper()->has_called_for_help());
  next_keeper()->call_for_help({7, raised_at, std::string{happened::orders_given_up}, "q", "restored", {}, fields});
  pool_board board;
  board.show(next_keeper());
  const auto call = board.take_calls_for_help().at("q");
  CHECK((call.cause == "restored" && call.at.wall == raised_at.wall && call.fields == fields));
  const auto last = next_keeper();
  CHECK(last->calls_for_help.empty());
  CHECK(last->has_called_for_help());
  last->state.apply({.node = "master", .run = 1, .revision = 1});
  CHECK_FALSE(last->has_called_for_help());
}

} // namespace cafnode::pool
