// Entries and a checkpoint as the first build with format 2 wrote them, with every command that it added. The files in
// format-2 are never written again: each later build has to read them.
#include "tests/actors/pool/pool_rig.hpp"
#include "tests/actors/pool/stored_records.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("what was stored in format 2 is read, whole") {
  pool_state state;
  GIVEN("its entries") {
    for (const auto& each : stored_records("format-2/entries.hex"))
      REQUIRE(state.apply(read_batch(each).value()).is_taken);
  }
  GIVEN("its checkpoint") {
    state = pool_state::recall(stored_records("format-2/checkpoint.hex").at(0)).value();
  }
  CHECK(state.tables().level() == 2);
  CHECK(state.order("q", "amended").value().amount == whole(70));
  CHECK(state.order("q", "amended").value().price == whole(98));
  CHECK(state.order("q", "errored").value().latest().refusal == "19999 new_error");
  CHECK_FALSE(state.order("q", "cancelled").value().is_wanted);
  CHECK(state.order("q", "spread").value().filled.is_zero());
  const auto& legs = state.ledger("q-1")->book().sums().legs();
  CHECK(legs.at("LEG-1") == whole(5));
  CHECK_FALSE(legs.contains("LEG-2"));
  CHECK(state.tables().extension.edits.of("q-1").at(3).price == whole(97));
}

} // namespace cafnode::pool
