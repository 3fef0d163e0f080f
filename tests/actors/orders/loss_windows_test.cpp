// When a cancel is a loss although the exchange does not say so.
#include "actors/orders/instrument_table.hpp"
#include "actors/orders/number_rules.hpp"
#include "tests/actors/orders/care_fixture.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

SCENARIO("a renewal in time replaces a deadline, and one that comes too late does not") {
  loss_windows windows;
  windows.add(command::timer_set{"A", 1000, 1100, 10});
  CHECK(windows.fired_from("A", 1100) == 1000);
  CHECK_FALSE(windows.fired_from("B", 1100));
  windows.add(command::timer_set{"A", 1900, 2000, 900});
  CHECK_FALSE(windows.fired_from("A", 1050));
  CHECK(windows.was_held("A", 11, 1899));
  windows.add(command::timer_set{"A", 2950, 3050, 1950});
  CHECK(windows.fired_from("A", 1990) == 1900);
  CHECK_FALSE(windows.was_held("A", 1900, 1990));
}

SCENARIO("renewals without an answer are bounded, and never push out the confirmed deadline") {
  loss_windows windows;
  windows.add(command::timer_set{"A", 1000, 1001, 10});
  for (std::int64_t at_ms = 2000; at_ms < 3000; at_ms += 10)
    windows.add(command::timer_set{"A", at_ms, at_ms + 1, 0});
  CHECK(windows.fired_from("A", 1000));
  CHECK_FALSE(windows.fired_from("A", 2000));
  CHECK(windows.fired_from("A", 2990));
}

SCENARIO("a renewal that has failed explains no cancel, and the other deadlines stay") {
  loss_windows windows;
  windows.add(command::timer_set{"A", 2000, 2900, 0});
  windows.add(command::timer_set{"A", 2000, 0, 0});
  CHECK(windows.is_empty());
  windows.add(command::timer_set{"A", 1000, 1100, 10});
  windows.add(command::timer_set{"A", 2000, 2900, 0});
  windows.add(command::timer_set{"A", 2500, 3400, 0});
  windows.add(command::timer_set{"A", 2000, 0, 0});
  windows.add(command::timer_set{"A", 1000, 0, 0});
  CHECK(windows.fired_from("A", 1050) == 1000);
  CHECK_FALSE(windows.fired_from("A", 2100));
  CHECK(windows.fired_from("A", 2600) == 2500);
}

SCENARIO("the oldest timers and labels are dropped") {
  loss_windows windows;
  for (std::int64_t each = 0; each <= std::int64_t{loss_windows::timers_max}; ++each) {
    windows.add(command::timer_set{std::to_string(each), each, each, 0});
    windows.add(command::label_cancelled{std::to_string(each), 5, 6});
  }
  CHECK_FALSE(windows.fired_from("0", 0));
  CHECK(windows.fired_from("1", 1));
  CHECK_FALSE(windows.was_cancelling("768", 5));
  CHECK(windows.was_cancelling("769", 5));
  CHECK_FALSE(windows.was_cancelling("769", 7));
}

SCENARIO("the size of a contract is written only where there is one") {
  for (const auto size : {numeric{}, whole(100)}) {
    const command::risk_evidence evidence{1, whole(2), true, size};
    std::string again;
    std::string edit;
    command::append_to(again, command::place_again{1, 2, 3, evidence});
    command::append_to(edit, command::edit{"x", {}, evidence});
    command::any read;
    REQUIRE(command::read_from(again, read));
    CHECK(std::get<command::place_again>(read).evidence.value().unit_size == size);
    CHECK_FALSE(std::get<command::place_again>(read).keeps_label);
    REQUIRE(command::read_from(edit, read));
    CHECK(std::get<command::edit>(read).evidence.value().unit_size == size);
  }
}

SCENARIO("an order in contracts is worth what they hold") {
  venues::instrument_rules rules;
  rules.value_min = whole(5);
  rules.unit_size = numeric::scaled(1, 2);
  CHECK(wrong_value(rules, whole(4), whole(100)));
  CHECK_FALSE(wrong_value(rules, whole(5), whole(100)));
  CHECK(in_units(numeric::from_units(1), rules.unit_size) == numeric::from_units(1));
  CHECK(in_units(whole(90'000'000'000), whole(90'000'000'000)) == numeric::most());
}

SCENARIO("an instrument that cannot be used is refused in the venue's words") {
  venues::instrument_rules rules;
  rules.name = "X";
  rules.unusable = "X has a tick of 1e-11";
  CHECK(instrument_table{{rules}, true, {}}.why_not({"X", whole(1), whole(1)}, {}) == rules.unusable);
}

SCENARIO("a timer's tag stands for one connection of one system") {
  const venues::label_rules rules{32, ""};
  const auto tag = label_shape{"q-1", "pool", rules}.tag();
  CHECK(tag.size() == 13);
  CHECK(tag.find_first_not_of("0123456789abcdefghijklmnopqrstuvwxyz") == std::string::npos);
  CHECK(tag == label_shape{"q-1", "pool", rules}.tag());
  CHECK(tag != label_shape{"q-2", "pool", rules}.tag());
  CHECK(tag != label_shape{"q-1", "tokyo/tokyo-1", rules}.tag());
}

SCENARIO("the shortest label has room for the orders of a ledger that is ten years old") {
  const label_shape labels{"q-1", "pool", {32, ""}};
  const label_parts parts{1'800'000'000'000, std::uint64_t{16} * 86'400 * 3650, 0, 1};
  CHECK(labels.write(parts).size() == 32);
  CHECK(labels.read(labels.write(parts)) == parts);
}

SCENARIO("lists of the open orders for orders in doubt keep their distance") {
  care_desk rig;
  care_limits limits;
  limits.list_gap = 60s;
  rig.care = caretaker{limits, rig.exchange, 1};
  rig.place();
  const auto start = rig.now.steady;
  rig.begin();
  auto asked = rig.next().value();
  for (; asked.what.ask.kind != question_kind::open_orders; asked = rig.next().value())
    rig.answer(asked);
  CHECK(rig.now.steady - start >= 60s);
}

} // namespace cafnode::test
