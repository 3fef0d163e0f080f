#include "tests/actors/pool/pool_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("what was stored in format 2 is read, whole") {
  pool_state state;
  GIVEN("its entries") {
    state = stored_log{}.append(stored_records("format-2/entries.hex")).converted();
  }
  GIVEN("its checkpoint") {
    state = stored_log{}.begin_with(stored_records("format-2/checkpoint.hex").at(0)).converted();
  }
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
