#include "actors/orders/ledger_archive.hpp"
#include "tests/actors/pool/hedge_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("what was stored of pools in format 7 is read, whole") {
  pool_state state;
  GIVEN("the entries, of which the first are of format 6") {
    state = stored_log{}.append(stored_records("format-7/entries.hex")).converted();
  }
  GIVEN("the checkpoint after them") {
    state = stored_log{}.begin_with(stored_records("format-7/checkpoint.hex").at(0)).converted();
  }
  const auto& tables = state.tables();
  CHECK(tables.nodes.at("a1").said.wait_of("q-1") == 5);
  CHECK(tables.nodes.at("a1").said.outlook.forecasts.size() == 1);
  CHECK(state.order("q", "pepe@maker").value().price.to_string() == "0.000000012345");
  CHECK(state.position_of("q", "PEPE").to_string() == "200000000000000");
  CHECK(state.order("h", "cover::1.1").value().asked.purpose == orders::purpose::hedge);
  CHECK(state.order("q", "x").value().asked.purpose == orders::purpose::user);
  CHECK(tables.hedges.rows.at(0).open.size() == 1);
  CHECK(tables.rules.limits().at("key:maker").of("PEPE").amount == number("1000000000000000"));
  CHECK(tables.rules.halts().contains("pool:other"));
  CHECK(tables.claim_of("q", "big")->parts.size() == 2);
  CHECK(state.stream()->fills("maker").size() == 1);
  CHECK(state.ledger("q-1")->book().losses().was_cancelling("label", 5));
  CHECK(state.ledger("q-1")->book().sums().legs().at("LEG") == whole(3));
}

SCENARIO("what was stored of a node's own orders in format 7 is read, whole") {
  orders::ledger_archive archive;
  GIVEN("the records") {
    for (const auto& each : stored_records("format-7/journal-records.hex"))
      archive.apply(0, each);
  }
  GIVEN("the snapshot after them") {
    for (const auto& each : stored_records("format-7/journal-snapshot.hex"))
      archive.recall(each);
  }
  CHECK(archive.set_aside() == 0);
  const auto& book = archive.ledgers().at("alpha").book;
  CHECK(book.find(book.number_of("pepe@maker")).value().price.to_string() == "0.000000012345");
  CHECK(book.exposure_of("maker", "PEPE").position == book.exposure_of({}, "PEPE").position);
  CHECK(book.sums().all().at("PEPE").to_string() == "200000000000000");
  CHECK(book.ended().size() == 1);
  CHECK(archive.fills().all().at(0).what.fee.to_string() == "0.000000000001");
}

} // namespace cafnode::pool
