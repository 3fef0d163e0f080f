// What is written while the nodes of a cluster are of different levels.
#include "actors/orders/written.hpp"
#include "actors/risk/rule_codec.hpp"
#include "tests/actors/pool/hedge_rig.hpp"
#include "tests/actors/pool/stored_records.hpp"
#include "trading/pools/order_parcels.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

/// "a1" and "b1" are of this build, and "c1" is of level 6.
struct rolling_rig : pool_rig {
  rolling_rig() {
    up["a1"].level = up["b1"].level = orders::newest_level;
    up["c1"].level = 6;
    join({"a1", "b1", "c1"});
    pass(1s);
  }

  [[nodiscard]] const pool_tables& tables() const { return state.tables(); }
};

} // namespace

SCENARIO("until a level is agreed, entries and checkpoints have the bytes that older builds wrote") {
  for (const auto* name : {"format-2/entries.hex", "format-3/entries.hex", "format-4/entries.hex",
                           "format-5/entries.hex", "format-6/hedge-entries.hex"})
    for (const auto& each : stored_records(name))
      CHECK_MESSAGE((written(read_batch(each).value()) == each), name);
  for (const auto* name : {"format-2/checkpoint.hex", "format-3/checkpoint.hex", "format-4/checkpoint.hex",
                           "format-5/checkpoint.hex", "format-6/hedge-checkpoints.hex"})
    for (const auto& each : stored_records(name))
      CHECK_MESSAGE((pool_state::recall(each).value().checkpoint() == each), name);
}

SCENARIO("a record and a rule within an entry have the format of that entry") {
  rolling_rig rig;
  auto entry = rig.next_of("a1", rig.record_of("q-1", pool_rig::order("x")));
  entry.commands.emplace_back(command::rule{1, risk::written(risk::command::any{risk::command::halt{"all"}})});
  CHECK(written(entry).find(orders::record_mark) == std::string::npos);
  CHECK(read_batch(written(entry)).value().commands.size() == 2);
}

SCENARIO("the level is raised once every member has reported it, and never falls") {
  rolling_rig rig;
  CHECK(rig.tables().level_to_agree({"a1", "b1", "c1"}) == 0);
  rig.apply({.node = "master", .run = 1, .level = 7});
  CHECK(rig.tables().level() == 6);
  rig.up["c1"].level = 7;
  rig.pass(100ms);
  CHECK(rig.tables().level_to_agree({"a1", "b1", "c1", "d1"}) == 0);
  CHECK(rig.tables().level_to_agree({"a1", "b1", "c1"}) == 7);
  CHECK(rig.tables().level() == 6);
  rig.apply({.node = "master", .run = 1, .level = 7});
  CHECK(pool_state::recall(rig.state.checkpoint()).value().tables().level() == 7);
  WHEN("a node of level 6 comes after that") {
    CHECK_FALSE(rig.state.apply({"d1", 1, 1, 0, false, {command::enrol{"d", "d1", {rig.spec}}}}).is_taken);
    CHECK_FALSE(rig.tables().nodes.contains("d1"));
    CHECK(rig.tables().level() == 7);
  }
}

SCENARIO("a feature is refused by its name and that of the node which lacks it") {
  rolling_rig rig;
  rig.upgrade();
  constexpr orders::feature next{orders::newest_level + 1, "cancel_replace"};
  rig.up["a1"].level = rig.up["c1"].level = next.level;
  rig.pass(100ms);
  CHECK(rig.tables().who_lacks(next, {}) ==
        "b1 runs an older version, which knows no cancel_replace: upgrade it first");
  rig.up["b1"].level = next.level;
  rig.pass(100ms);
  CHECK(rig.tables().who_lacks(next, {"d1"}).starts_with("d1 has not said which version it runs"));
  CHECK(rig.tables().who_lacks(next, {}).empty());
}

SCENARIO("a command needs the level of its kind and of its numbers") {
  const auto fine = number("0.000000001");
  CHECK(missing_feature(command::rotate{}, 3).value().name == "rotate");
  CHECK_FALSE(missing_feature(command::rotate{}, 4));
  const command::hedge rule{hedge_command::offer{{{"a1", "q", {{"BTC", "h", "BTC", {}, fine}}}}}};
  CHECK(missing_feature(rule, 6).value().name == orders::features::wide_numbers.name);
  CHECK_FALSE(missing_feature(rule, 7));
  CHECK(risk::missing_feature(risk::command::set_limits{"all", {}, {fine}}, 6));
  CHECK_FALSE(risk::missing_feature(risk::command::set_limits{"all", {}, {whole(1)}}, 6));
  CHECK(missing_feature(session::edit_order{"x", std::nullopt, fine}, 6));
  CHECK(missing_feature(session::edit_order{.name = "x", .amount = {}, .price = {}, .trigger_price = whole(1)}, 7));
  CHECK_FALSE(missing_feature(session::edit_order{"x", std::nullopt, whole(1)}, 6));
}

SCENARIO("format 7 has no invented exchanges") {
  rolling_rig rig;
  auto& report = rig.up["a1"];
  report.waits = {{"q-1", 5}};
  report.outlook.forecasts = {{trend_kind::disk}};
  CHECK(written(rig.next_of("a1", report)).find("#wait") != std::string::npos);
  rig.upgrade();
  for (const auto& bytes : {written(rig.next_of("a1", report)), rig.state.checkpoint()})
    for (const auto* name : {"#format", "#wait", "#outlook"})
      CHECK(bytes.find(name) == std::string::npos);
  CHECK(rig.tables().nodes.at("a1").said.wait_of("q-1") == 5);
}

SCENARIO("an order's purpose comes from its ID in format 6 only") {
  rolling_rig rig;
  auto hedge = pool_rig::order("x");
  hedge.terms.purpose = orders::purpose::hedge;
  auto named_so = pool_rig::order("cover::1.1");
  named_so.terms.purpose = orders::purpose::user;
  bool has_record_mark = false;
  GIVEN("format 6") {}
  GIVEN("format 7") {
    rig.upgrade();
    has_record_mark = true;
  }
  for (const auto& each : {hedge, named_so}) {
    rig.write("q-1", each);
    const bool is_hedge = (each.id == "x") == has_record_mark;
    const auto expected = is_hedge ? orders::purpose::hedge : orders::purpose::user;
    CHECK(rig.state.order("q", each.id).value().asked.purpose == expected);
    CHECK(pool_state::recall(rig.state.checkpoint()).value().order("q", each.id).value().asked.purpose == expected);
    const routed_wish request{
        "q-1", 1, 0,
        session::place_order{
            .id = each.id, .instrument = "BTC", .amount = whole(1), .price = whole(1), .purpose = each.terms.purpose}};
    CHECK(std::get<session::place_order>(wish_in(parcel_of(request, rig.tables().level())).value().wish).purpose ==
          expected);
  }
}

SCENARIO("an answer to a node of level 6 has numbers that it can read") {
  routed_answer answer;
  answer.answer.order.average_price = number("0.000000016");
  CHECK(answer_in(parcel_of(answer, 1)).value().answer.order.average_price == number("0.00000002"));
  CHECK(answer_in(parcel_of(answer, 2)).value().answer.order.average_price == number("0.000000016"));
}

SCENARIO("a hedge of a cheap coin is owed once every node knows wide numbers") {
  hedge_rig rig;
  rig.use({rule_of("amount")});
  rig.fill("q-1", "x", 20'000'000'000);
  CHECK(rig.told(happened::cover_failed) == 1);
  rig.upgrade();
  rig.fill("q-1", "x", 20'000'000'000);
  CHECK(rig.balance().owed == whole(-20'000'000'000));
}

SCENARIO("a position that format 6 cannot hold is not lost by a checkpoint") {
  rolling_rig rig;
  for (const auto* id : {"x", "y"}) {
    rig.write("q-1", pool_rig::order(id));
    rig.fill("q-1", id, 50'000'000'000);
  }
  CHECK(pool_state::recall(rig.state.checkpoint()).value().position_of("q", "BTC") == number("100000000000"));
}

} // namespace cafnode::pool
