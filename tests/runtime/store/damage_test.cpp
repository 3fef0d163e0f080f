#include "runtime/store/file_head.hpp"
#include "tests/runtime/store/store_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::store;

namespace {

constexpr std::string_view first_segment{"log-0000000000000001"};

bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

/// Three records, each in a frame of its own: 64 bytes from the file's head on.
void keep_three(store_rig& rig) {
  REQUIRE(rig.start());
  for (const auto* record : {"first", "second", "third"}) {
    rig.keep(record);
    REQUIRE(rig.journal->write_out());
  }
}

} // namespace

SCENARIO("a record that is damaged after it was synced is told from a write that was cut short") {
  GIVEN("three records, each synced before the next one was written") {
    store_rig rig;
    keep_three(rig);
    rig.kill();
    WHEN("the first one is damaged") {
      rig.damage(first_segment, file_head_bytes + frame_head_bytes + 5);
      THEN("the journal is refused, with the file, the place and what to do") {
        CHECK_FALSE(rig.start());
        CHECK(
            has(rig.fault.message, "disk/log-0000000000000001 is damaged: record 1, at byte 64, was on the disk once"));
        CHECK(has(rig.fault.hint, "an older copy can place filled orders again"));
      }
    }
    WHEN("the second one is") {
      rig.damage(first_segment, file_head_bytes + 64 + 20);
      THEN("the same") {
        CHECK_FALSE(rig.start());
        CHECK(has(rig.fault.message, "record 2, at byte 128"));
      }
    }
    WHEN("the last one is, of which nothing says that it was ever synced") {
      rig.damage(first_segment, file_head_bytes + 2 * 64 + 50);
      THEN("the log ends before it, and says so") {
        CHECK(rig.restart().size() == 2);
        REQUIRE(rig.told.size() == 1);
        CHECK(has(rig.told[0], "ends in a write that was cut short, at byte 192"));
        CHECK(rig.journal->append("anew") == 3);
      }
    }
  }
}

SCENARIO("a journal that rests has said that its last record was synced") {
  store_rig rig;
  keep_three(rig);
  rig.journal->tidy_up();
  rig.kill();
  rig.damage(first_segment, file_head_bytes + 2 * 64 + 50);
  CHECK_FALSE(rig.start());
  CHECK(has(rig.fault.message, "record 3, at byte 192"));
}

SCENARIO("a file that is missing, or has another one's name, is noticed") {
  journal_options small;
  small.log.segment_bytes = 128;
  store_rig rig{small};
  keep_three(rig);
  rig.kill();
  REQUIRE(rig.names("log-").size() >= 3);
  WHEN("the second one is missing") {
    REQUIRE(rig.disk.remove("log-0000000000000002"));
    CHECK_FALSE(rig.start());
    CHECK(has(rig.fault.message, "record 2"));
  }
  WHEN("it is a copy of the first") {
    REQUIRE(rig.disk.rename(first_segment, "log-0000000000000002"));
    CHECK_FALSE(rig.start());
    CHECK(has(rig.fault.message, "has the name of another file"));
  }
  WHEN("the first one is missing") {
    REQUIRE(rig.disk.remove(first_segment));
    CHECK_FALSE(rig.start());
    CHECK(has(rig.fault.message, "begins with record 2, but 1 is in no file"));
    CHECK(rig.fault.lasts);
  }
  WHEN("its head is damaged") {
    rig.damage("log-0000000000000002", 20);
    CHECK_FALSE(rig.start());
    CHECK(has(rig.fault.message, "its first 64 bytes"));
  }
}

SCENARIO("a file that was made shorter is damaged, wherever it stands") {
  journal_options small;
  small.log.segment_bytes = 192; // two records in the first file, one in the second; the third is ready
  for (const auto* name : {"log-0000000000000001", "log-0000000000000002", "log-0000000000000003"})
    for (const std::uint64_t size : {64, 70, 128, 191}) {
      store_rig rig{small};
      keep_three(rig);
      rig.journal->tidy_up();
      rig.kill();
      CAPTURE(name);
      CAPTURE(size);
      rig.resize(name, size);
      CHECK_FALSE(rig.start());
      CHECK(has(rig.fault.message, "is damaged: it was made with 192 bytes and has " + std::to_string(size)));
    }
}

SCENARIO("files that were removed, or emptied, are missed by those that are left") {
  GIVEN("a journal whose only records are in its first file") {
    store_rig rig;
    keep_three(rig);
    rig.journal->tidy_up(); // makes the second file
    rig.kill();
    WHEN("that file is removed") {
      REQUIRE(rig.disk.remove(first_segment));
      THEN("nobody begins anew in silence") {
        CHECK_FALSE(rig.start());
        CHECK(has(rig.fault.message, "disk/ is damaged: records 1 to 3 were on the disk once, and no file has them"));
        CHECK(has(rig.fault.hint, "an older copy can place filled orders again"));
      }
    }
    WHEN("all behind its head is zeros") {
      rig.resize(first_segment, file_head_bytes);
      rig.resize(first_segment, rig.options.log.segment_bytes);
      CHECK_FALSE(rig.start());
      CHECK(has(rig.fault.message, "records 1 to 3"));
    }
  }
}
