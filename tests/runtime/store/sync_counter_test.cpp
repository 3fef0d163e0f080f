#include "runtime/store/sync_counter.hpp"
#include "tests/runtime/store/store_rig.hpp"

#include <doctest/doctest.h>

#include <cerrno>

namespace cafnode::store {

namespace {

std::shared_ptr<sync_counter> counter_on(chaos::virtual_disk& disk, std::uint64_t new_id = 7) {
  return sync_counter::open(std::make_unique<chaos::virtual_folder>(disk), new_id).value();
}

} // namespace

SCENARIO("a counter has a record before anybody hears that it is synced, and none that is not") {
  chaos::virtual_disk outside;
  store_rig rig;
  rig.options.counter = counter_on(outside);
  rig.options.counter->follow(1, 0);
  REQUIRE(rig.start());
  counter_value when_told;
  rig.journal->when_synced(rig.journal->append("a"), [&] { when_told = counter_on(outside)->found(); });
  rig.journal->write_out();
  CHECK(when_told == counter_value{7, 1, 1});
  rig.journal->append("b");
  rig.journal->write_out();
  CHECK(counter_on(outside)->found().record == 1);
}

SCENARIO("a counter stays as it was until the first record of its new generation is synced") {
  chaos::virtual_disk disk;
  const auto counter = counter_on(disk);
  CHECK_FALSE(counter->raise(5));
  counter->follow(2, 9);
  CHECK_FALSE(counter->raise(8));
  CHECK(counter_on(disk, 8)->found() == counter_value{7, 0, 0});
  CHECK_FALSE(counter->raise(9));
  CHECK(counter_on(disk, 8)->found() == counter_value{7, 2, 9});
}

SCENARIO("a loss of power takes nothing from a counter that its journal has tidied up") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    chaos::virtual_disk outside;
    store_rig rig;
    rig.options.counter = counter_on(outside);
    rig.options.counter->follow(1, 0);
    REQUIRE(rig.start());
    for (int record = 1; record <= 6; ++record) {
      rig.keep("a");
      rig.journal->write_out();
      if (record == 3)
        rig.journal->tidy_up();
    }
    base::rng chance{seed};
    outside.lose_power(chance, seed % 2 == 0);
    const auto found = counter_on(outside, 8)->found();
    CHECK(found.id == 7);
    CHECK(found.record >= 3);
  }
}

SCENARIO("a counter that cannot be kept says so once, and is gone at the next start") {
  chaos::virtual_disk disk;
  const auto counter = counter_on(disk);
  counter->follow(1, 0);
  CHECK_FALSE(counter->raise(1));
  disk.fail_next_sync(EIO);
  CHECK(counter->sync());
  CHECK_FALSE(counter->raise(2));
  CHECK(counter_on(disk, 8)->found() == counter_value{8, 0, 0});
}

} // namespace cafnode::store
