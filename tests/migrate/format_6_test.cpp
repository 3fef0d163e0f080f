#include "migrate/flat_orders.hpp"
#include "tests/actors/pool/hedge_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("the hedges that were stored in format 6 are read, whole") {
  const auto checkpoints = stored_records("format-6/hedge-checkpoints.hex");
  pool_state state;
  GIVEN("their entries") {
    state = stored_log{}.begin_with(checkpoints.at(0)).converted();
    REQUIRE_FALSE(state.tables().hedges.is_used);
    state = stored_log{}.begin_with(checkpoints.at(0)).append(stored_records("format-6/hedge-entries.hex")).converted();
  }
  GIVEN("the checkpoint after them") {
    state = stored_log{}.begin_with(checkpoints.at(1)).converted();
  }
  const auto& row = state.tables().hedges.rows.at(0);
  CHECK(conf::write_hedge_size(row.rule.size) == "amount * 100 / price / 2");
  CHECK((row.pool == "q" && row.rule.to_pool == "h" && row.rule.order_max == whole(9)));
  CHECK((row.owed == number("-2.05050505") && row.dust == -5'050'505 && row.open.at(0).amount == whole(-3)));
  CHECK((row.fills == 1 && row.orders == 2 && row.failures == 1 && row.failure == "refused" && row.alarm == "stuck"));
  CHECK(state.tables().hedges.offers.size() == 2);
}

SCENARIO("the deadlines and contract sizes that were stored in format 6 are read") {
  orders::ledger book{{"q-1", "pool"}, 1};
  GIVEN("the records") {
    for (auto record : stored_records("format-6/timer-records.hex")) {
      migrate::convert_command(record);
      orders::command::any what;
      REQUIRE(orders::command::read_from(record, what));
      REQUIRE(book.apply(what).changed);
      if (const auto* placed = std::get_if<orders::command::place>(&what))
        CHECK(placed->evidence.value().unit_size.to_string() == "0.01");
    }
  }
  GIVEN("the snapshot after them") {
    for (auto item : stored_records("format-6/timer-snapshot.hex")) {
      migrate::convert_ledger_item(item);
      REQUIRE(book.recall(item));
    }
  }
  CHECK(book.losses().fired_from("BTC", 31'050) == 31'000);
  CHECK(book.losses().was_held("BTC", 2000, 30'000));
  CHECK(book.losses().was_cancelling(book.find(1).value().latest().report.label, 7000));
}

} // namespace cafnode::pool
