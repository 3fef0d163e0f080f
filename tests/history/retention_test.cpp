#include "history/disk_room.hpp"
#include "history/retention.hpp"
#include "history/store.hpp"
#include "tests/history/sample_rows.hpp"
#include "tests/support/scratch_tree.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

constexpr std::int64_t ten_days_later_ms = test::history_noon_ms + 10 * history::day_ms;

/// A history with a fill, an order and a day, all ten days old.
struct aged_history {
  aged_history() { REQUIRE(file.write(test::sample_history())); }

  history::retention::decision decide(history::retention& retention, std::int64_t now_ms = ten_days_later_ms) const {
    return retention.decide(now_ms, now_ms, count);
  }

  test::scratch_tree tree;
  std::string folder = tree.root() + "/history";
  history::store file = history::store::open(folder).value();
  history::retention::row_counter count = [this](std::int64_t before_ms) {
    return file.count_before(before_ms).value();
  };
};

std::int64_t days_before_ms(std::int64_t days) {
  return (ten_days_later_ms / history::day_ms - days) * history::day_ms;
}

} // namespace

TEST_CASE("without keep_days nothing expires") {
  const aged_history aged;
  history::retention retention{aged.folder, 0};
  CHECK(aged.decide(retention).expired_before_ms == 0);
  CHECK(aged.decide(retention).rows_held == 0);
}

TEST_CASE("a keep_days that deletes nothing at first is accepted, and deletes later, also after a restart") {
  const aged_history aged;
  history::retention retention{aged.folder, 10};
  CHECK(retention.rows_at_stake(10, ten_days_later_ms, aged.count).value() == 0);
  CHECK(aged.decide(retention).expired_before_ms == days_before_ms(10));
  history::retention restarted{aged.folder, 10};
  CHECK(aged.decide(restarted, ten_days_later_ms + 5 * history::day_ms).expired_before_ms == days_before_ms(5));
}

TEST_CASE("a keep_days that would delete rows at once deletes nothing until it is forced") {
  const aged_history aged;
  history::retention before{aged.folder, 365};
  REQUIRE(aged.decide(before).expired_before_ms != 0);
  history::retention edited{aged.folder, 9};
  CHECK(edited.rows_at_stake(9, ten_days_later_ms, aged.count).value() == 3);
  CHECK(aged.decide(edited).rows_held == 3);
  edited.use(9, false);
  CHECK(aged.decide(edited).expired_before_ms == 0);
  edited.use(9, true);
  CHECK(aged.decide(edited).expired_before_ms == days_before_ms(9));
  CHECK(aged.decide(edited).rows_held == 0);
}

TEST_CASE("a return to a shorter keep_days needs force again") {
  const aged_history aged;
  history::retention retention{aged.folder, 0};
  retention.use(3, true);
  for (const auto longer : {30U, 0U}) {
    retention.use(longer, false);
    CHECK(retention.rows_at_stake(3, ten_days_later_ms, aged.count).value() == 3);
  }
}

TEST_CASE("a torn note of the accepted keep_days accepts nothing") {
  aged_history aged;
  aged.tree.put("/history/keep_days", "3");
  history::retention retention{aged.folder, 3};
  CHECK(aged.decide(retention).rows_held == 3);
}

TEST_CASE("rows that cannot be counted are not deleted") {
  aged_history aged;
  aged.count = [](std::int64_t) { return base::failure{std::string{"the file is damaged"}}; };
  history::retention retention{aged.folder, 3};
  CHECK_FALSE(retention.rows_at_stake(3, ten_days_later_ms, aged.count));
  CHECK(aged.decide(retention).expired_before_ms == 0);
}

TEST_CASE("a row expires only when both the confirmed time and the host's say so") {
  const aged_history aged;
  history::retention retention{aged.folder, 30};
  REQUIRE(aged.decide(retention).expired_before_ms == days_before_ms(30));
  const auto ahead_ms = ten_days_later_ms + 60 * history::day_ms;
  CHECK(retention.decide(ten_days_later_ms, ahead_ms, aged.count).expired_before_ms == days_before_ms(30));
  CHECK(retention.decide(ahead_ms, ten_days_later_ms, aged.count).expired_before_ms == days_before_ms(30));
}

TEST_CASE("the alert of a filling disk comes at a tenth of its size, within bounds") {
  CHECK(history::disk_alert_bytes(2'000 * history::mebibyte) == history::disk_alert_min_bytes);
  CHECK(history::disk_alert_bytes(20'000 * history::mebibyte) == 2'000 * history::mebibyte);
  CHECK(history::disk_alert_bytes(2'000'000 * history::mebibyte) == history::disk_alert_max_bytes);
}
