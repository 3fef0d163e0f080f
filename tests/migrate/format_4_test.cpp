#include "migrate/flat_pool.hpp"
#include "tests/actors/pool/pool_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("what was stored in format 4 is read, whole") {
  pool_state state;
  GIVEN("its entries") {
    const auto entries = stored_records("format-4/entries.hex");
    state = stored_log{}.append(entries).converted();
    batch last_entry;
    REQUIRE(migrate::read(entries.back(), last_entry));
    const auto& last = last_entry.commands;
    CHECK(std::get<command::rotate>(last.at(0)).pool == "q");
    const auto& result = std::get<command::rotated>(last.at(1));
    CHECK((result.ticket == 9 && result.renewed == 2 && result.failure == "sample"));
  }
  GIVEN("its checkpoint") {
    state = stored_log{}.begin_with(stored_records("format-4/checkpoint.hex").at(0)).converted();
  }
  const auto& tables = state.tables();
  CHECK(tables.accounts.at(2) == "1001");
  CHECK(tables.nodes.at("a1").offer("q")->count == 5);
  CHECK(tables.pools.at("q").spec.identity == 2);
  CHECK(state.order("q", "x").value().is_wanted);
}

} // namespace cafnode::pool
