#include "tests/actors/pool/pool_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("what was stored in format 5 is read, whole") {
  const auto checkpoints = stored_records("format-5/checkpoint.hex");
  pool_state state;
  GIVEN("the entry that sends an absent order again under its label") {
    state = stored_log{}.begin_with(checkpoints.at(0)).converted();
    REQUIRE(state.order("q", "x").value().latest().ending == orders::ending::absent);
    state = stored_log{}.begin_with(checkpoints.at(0)).append(stored_records("format-5/entries.hex")).converted();
  }
  GIVEN("the checkpoint after it") {
    state = stored_log{}.begin_with(checkpoints.at(1)).converted();
  }
  const auto order = state.order("q", "x").value();
  CHECK(order.attempts.size() == 1);
  CHECK(order.latest().standing == orders::standing::asked);
  CHECK(order.latest().valid_until_ms == 9000);
  CHECK(order.latest().may_again);
}

} // namespace cafnode::pool
