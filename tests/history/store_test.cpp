#include "history/backup_pages.hpp"
#include "history/store.hpp"
#include "tests/history/sample_rows.hpp"
#include "tests/support/scratch_tree.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>

#include <iterator>

using namespace cafnode;
using history::row_kind;
using test::history_noon_ms;
using test::sample_fill;

namespace {

history::batch all_rows_of(const history::store& file) {
  return {.fills = file.read({.is_copy = true}).value().fills,
          .orders = file.read({.kind = row_kind::orders, .is_copy = true}).value().orders,
          .days = file.read({.kind = row_kind::days, .is_copy = true}).value().days,
          .points = file.points().value(),
          .gaps = file.gaps(),
          .cursors = file.cursors()};
}

std::string stored_history_file(const std::string& name) {
  std::ifstream from{test::source_tree() + "/tests/history/stored/" + name, std::ios::binary};
  return {std::istreambuf_iterator<char>{from}, {}};
}

std::vector<std::int64_t> fill_numbers_in(const history::batch& page) {
  std::vector<std::int64_t> numbers;
  numbers.reserve(page.fills.size());
  for (const auto& fill : page.fills)
    numbers.push_back(fill.number);
  return numbers;
}

struct history_file {
  test::scratch_tree folder;
  history::store file = history::store::open(folder.root()).value();
};

} // namespace

TEST_CASE("every field of every row is the same after the file was closed") {
  const test::scratch_tree folder;
  REQUIRE(history::store::open(folder.root()).value().write(test::sample_history()));
  CHECK(all_rows_of(history::store::open(folder.root()).value()) == test::sample_history());
}

TEST_CASE("a file and a batch of format 1 are read") {
  const test::scratch_tree folder;
  folder.put("/history.sqlite", "");
  REQUIRE(control::sqlite_file::open(folder.root() + "/history.sqlite", 1U << 30U)
              .value()
              .run(stored_history_file("format-1.sql")));
  CHECK(all_rows_of(history::store::open(folder.root()).value()) == test::sample_history());
  CHECK(history::decode(stored_history_file("batch-1")) == test::sample_history());
}

TEST_CASE("a batch that is cut short or of a newer format is refused") {
  auto bytes = history::encode(test::sample_history());
  CHECK(history::decode(bytes) == test::sample_history());
  CHECK_FALSE(history::decode(bytes.substr(0, bytes.size() - 2)));
  bytes[0] = 4;
  CHECK_FALSE(history::decode(bytes));
}

TEST_CASE_FIXTURE(history_file, "pages give each row once, in the order of time, and by key, pool and instrument") {
  history::batch rows{
      .fills = {sample_fill(1, 30), sample_fill(2, 10, "other"), sample_fill(3, 20), sample_fill(4, 20)}};
  rows.fills[3].instrument = "ETH-PERPETUAL";
  rows.fills[3].pool = "hedges";
  REQUIRE(file.write(rows));
  using numbers = std::vector<std::int64_t>;
  const auto first = file.read({.limit = 2}).value();
  CHECK(fill_numbers_in(first) == numbers{2, 3});
  CHECK(history::is_place(first.next));
  const auto second = file.read({.after = first.next, .limit = 2}).value();
  CHECK(fill_numbers_in(second) == numbers{4, 1});
  CHECK(second.next.empty());
  CHECK(fill_numbers_in(file.read({.from_ms = 20, .to_ms = 30}).value()) == numbers{3, 4});
  CHECK(fill_numbers_in(file.read({.key = "other"}).value()) == numbers{2});
  CHECK(fill_numbers_in(file.read({.key = "maker", .instrument = "BTC-PERPETUAL"}).value()) == numbers{3, 1});
  CHECK(fill_numbers_in(file.read({.pools = {"hedges"}}).value()) == numbers{4});
  CHECK(file.read({.source = "own"}).value().fills.empty());
  CHECK(file.read({.key = "x' or '1'='1"}).value().fills.empty());
}

TEST_CASE_FIXTURE(history_file, "a page ends after a bounded number of rows, even if none of them is wanted") {
  history::batch rows;
  for (std::int64_t number = 1; rows.fills.size() <= history::store::scanned_rows_max; ++number)
    rows.fills.push_back(sample_fill(number, number));
  rows.fills.back().pool = "rare";
  REQUIRE(file.write(rows));
  const auto first = file.read({.pools = {"rare"}}).value();
  CHECK(first.fills.empty());
  CHECK(file.read({.pools = {"rare"}, .after = first.next}).value().fills == std::vector{rows.fills.back()});
}

TEST_CASE_FIXTURE(history_file, "a trade is there once under its latest number, and a number means the latest trade") {
  auto renumbered = sample_fill(1, 10);
  renumbered.number = 1'001;
  auto successor = sample_fill(2, 30);
  successor.trade_id = "after the restore";
  REQUIRE(file.write({.fills = {sample_fill(1, 10), sample_fill(2, 20), renumbered, successor}}));
  CHECK(fill_numbers_in(file.read({}).value()) == std::vector<std::int64_t>{1'001, 0, 2});
  CHECK(file.read({.source = "pools", .first_number = 1, .last_number = 2}).value().fills == std::vector{successor});
}

TEST_CASE_FIXTURE(history_file, "a day keeps its latest valuation, and lists an instrument only on request") {
  const auto day = [](std::string instrument, std::string profit, std::int64_t as_of_ms) {
    return history::day_row{0, "pools", "", "quotes", std::move(instrument), std::move(profit), "USD", as_of_ms};
  };
  REQUIRE(file.write(
      {.days = {day("", "2", 20), day("", "1", 10), day("A", "5", 10), day("A", "0", 20), day("B", "0", 20)}}));
  CHECK(file.read({.kind = row_kind::days}).value().days == std::vector{day("", "2", 20)});
  CHECK(file.read({.kind = row_kind::days, .instrument = "A"}).value().days == std::vector{day("A", "0", 20)});
  CHECK(file.read({.kind = row_kind::days, .instrument = "B"}).value().days.empty());
}

TEST_CASE_FIXTURE(history_file, "old rows are deleted a few at a time, and a list that reaches back to them says so") {
  history::batch rows;
  for (std::int64_t number = 1; number <= history::store::expired_rows_max + 2; ++number)
    rows.fills.push_back(sample_fill(number, number));
  REQUIRE(file.write(rows));
  const auto kept = rows.fills.back().number;
  CHECK(file.expire(kept).value());
  CHECK_FALSE(file.expire(kept).value());
  CHECK(file.first_number("pools").value() == kept);
  CHECK(file.read({}).value().gaps ==
        std::vector{history::gap{row_kind::fills, "pools", history::gap_reason::expired, 0, kept, 0, kept - 1}});
  CHECK(file.read({.from_ms = kept}).value().gaps.empty());
}

TEST_CASE_FIXTURE(history_file, "only the latest day's points of profit are kept") {
  const history::profit_point next_day{history_noon_ms + history::day_ms, "2", "USD"};
  REQUIRE(file.write({.points = {{history_noon_ms, "1", "USD"}, next_day}}));
  CHECK(file.points().value() == std::vector{next_day});
}

TEST_CASE_FIXTURE(history_file, "the items of a backup restore all rows, and only the last has gaps and cursors") {
  auto rows = test::sample_history();
  for (std::int64_t number = 6; rows.fills.size() <= history::copied_rows_max; ++number)
    rows.fills.push_back(sample_fill(number, history_noon_ms + number));
  rows.points.clear();
  REQUIRE(file.write(rows));
  history_file restored;
  history::backup_pages pages;
  while (const auto wanted = pages.next_query()) {
    CHECK(restored.file.cursors().empty());
    auto page = file.read(*wanted).value();
    page.cursors = file.cursors();
    const auto item = pages.take(std::move(page));
    CHECK(history::ends_backup(item) == !pages.next_query());
    REQUIRE(restored.file.write(item));
  }
  CHECK(all_rows_of(restored.file) == all_rows_of(file));
  CHECK(restored.file.read({.limit = 1'000}).value().fills == rows.fills);
}
