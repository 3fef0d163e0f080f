#include "tests/actors/pool/strategy_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

void check_stored_rules(const risk::rule_book& rules) {
  CHECK(rules.keys().at("maker").secret.reveal() == "sample");
  CHECK(rules.keys().at("maker").restore_within_ms == 9'000);
  CHECK(rules.keys().at("gone").is_revoked);
  CHECK(rules.limits().at("key:maker").of("BTC").collar == whole(5));
  CHECK(rules.limits().at("pool:q").of("ETH").position == whole(900));
  REQUIRE(rules.halts().size() == 1);
  CHECK(rules.halts().at("pool:other").mode == risk::halt_mode::reduce_only);
  REQUIRE(rules.leases().size() == 1);
  CHECK(rules.leases().at(1).session == "s");
  CHECK(rules.last_lease() == 2);
}

void check_stored_stream(const orders::order_stream& stream) {
  const auto snapshot = stream.snapshot("maker");
  CHECK(snapshot.stream == 1);
  CHECK(snapshot.positions.at(0).size == whole(30));
  CHECK(stream.after("maker", 0, 99).value().size() == snapshot.number);
  CHECK(snapshot.number == 15);
  CHECK(stream.fills("maker").at(0)->fill.value().market.mark_price == whole(101));
}

} // namespace

SCENARIO("what was stored in format 3 is read, whole") {
  pool_state state;
  GIVEN("its entries") {
    state = stored_log{}.append(stored_records("format-3/entries.hex")).converted();
  }
  GIVEN("its checkpoint") {
    state = stored_log{}.begin_with(stored_records("format-3/checkpoint.hex").at(0)).converted();
  }
  check_stored_rules(state.tables().rules);
  check_stored_stream(*state.stream());
  CHECK(state.tables().rates.left("key:maker", 10, 1'000) == 5);
  CHECK(state.exposure_of("q", "maker", "BTC").position == whole(30));
  CHECK(state.order("q", "edited@maker").value().origin.label == "text");
  CHECK(state.order("q", "edited@maker").value().latest().edit.value().price == whole(98));
  CHECK(state.order("q", "restored@maker").value().attempts.size() == 2);
  CHECK(state.order("q", "restored@maker").value().is_wanted);
  CHECK(state.order("q", "refused@maker").value().note.starts_with("limit_amount"));
  CHECK(state.order("q", "expired@maker").value().note.starts_with("lease_ended"));
  CHECK_FALSE(state.order("q", "cancelled@maker").value().is_wanted);
  CHECK(state.order("q", "of a user").value().is_wanted);
}

} // namespace cafnode::pool
