#include "history/backup_pages.hpp"
#include "history/store.hpp"
#include "migrate/history/old_history.hpp"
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
          .gaps = file.covered().expired,
          .cursors = file.cursors(),
          .changes = file.read({.kind = row_kind::changes, .is_copy = true}).value().changes,
          .spans = file.covered().spans};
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

void make_history_file(const test::scratch_tree& folder, const std::string& fixture) {
  folder.put("/history.sqlite", "");
  REQUIRE(control::sqlite_file::open(folder.root() + "/history.sqlite", 1U << 30U)
              .value()
              .run(stored_history_file(fixture)));
}

std::vector<std::string> changes_in(const history::store& file) {
  std::vector<std::string> changes;
  const auto page = file.read({.kind = row_kind::changes}).value();
  for (const auto& row : page.changes)
    changes.push_back(row.cause + ' ' + row.change);
  return changes;
}

history::share_row makers_share(std::string size) {
  return {"pools", "quotes", "maker", "BTC-PERPETUAL", std::move(size)};
}

history::batch fills_from_to(std::int64_t first, std::int64_t last) {
  history::batch rows;
  for (auto number = first; number <= last; ++number)
    rows.fills.push_back(sample_fill(number, number));
  return rows;
}

std::size_t sound_fill_count(const std::string& folder) {
  auto file = history::store::open(folder).value();
  REQUIRE(file.file().sql().check());
  return file.read({.limit = 10'000}).value().fills.size();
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

TEST_CASE("a file and a batch of format 1 keep their rows and their gaps, and the fills are summed") {
  const test::scratch_tree migrated;
  make_history_file(migrated, "format-1.sql");
  CHECK_FALSE(history::store::open(migrated.root()));
  const test::scratch_tree restored;
  REQUIRE(history::store::open(restored.root())
              .value()
              .write(migrate::decode_any_history(stored_history_file("batch-1")).value()));
  auto expected = test::sample_history();
  expected.gaps.clear();
  expected.changes.clear();
  expected.spans = {{row_kind::fills, "pools", history_noon_ms, history_noon_ms + 1},
                    {row_kind::orders, "pools", 0, history_noon_ms + 1}};
  for (const auto* folder : {&migrated, &restored}) {
    auto file = history::store::open(folder->root(), migrate::convert_history).value();
    CHECK(all_rows_of(file) == expected);
    CHECK(file.read({}).value().gaps ==
          std::vector{history::gap{row_kind::fills, "pools", history::gap_reason::missed, 0, history_noon_ms}});
    REQUIRE(file.carry("pools", {makers_share("13")}, history_noon_ms));
    CHECK(changes_in(file) == std::vector<std::string>{"fill 10", "carried 3"});
  }
}

TEST_CASE("a file and a batch of format 2 are read") {
  const test::scratch_tree folder;
  make_history_file(folder, "format-2.sql");
  auto file = history::store::open(folder.root()).value();
  CHECK(all_rows_of(file) == test::sample_history());
  CHECK(history::decode(stored_history_file("batch-2")) == test::sample_history());
  REQUIRE(file.carry("pools", {makers_share("6")}, history_noon_ms));
  CHECK(changes_in(file) == std::vector<std::string>{"fill 10", "liquidation -4"});
}

TEST_CASE_FIXTURE(history_file, "a carried row stands for exactly the rows that are missing, and proves a gap") {
  REQUIRE(file.write({.fills = {sample_fill(2, 200)}, .spans = {{row_kind::changes, "pools", 0, 300}}}));
  REQUIRE(file.write({.fills = {sample_fill(2, 200)}})); // a repeated fill counts once
  REQUIRE(file.carry("pools", {makers_share("20")}, 300));
  CHECK(changes_in(file) == std::vector<std::string>{"fill 10", "carried 10"});
  CHECK(file.read({.kind = row_kind::changes}).value().gaps.at(0).to_ms == 300);
  REQUIRE(file.write({.fills = {sample_fill(1, 100)}, .spans = {{row_kind::changes, "pools", 0, 300}}}));
  REQUIRE(file.carry("pools", {makers_share("20")}, 400));
  CHECK(changes_in(file) == std::vector<std::string>{"fill 10", "fill 10"});
  const auto removals = file.removals();
  REQUIRE(file.expire(150));
  CHECK(file.removals() != removals);
  REQUIRE(file.carry("pools", {makers_share("20")}, 500));
  CHECK(changes_in(file) == std::vector<std::string>{"carried 10", "fill 10"});
}

TEST_CASE_FIXTURE(history_file, "a jump of the fills' numbers is a gap only where the history is not whole") {
  REQUIRE(file.write({.fills = {sample_fill(1, 10), sample_fill(1'002, 20), sample_fill(2'003, 50)},
                      .spans = {{row_kind::fills, "pools", 0, 30}, {row_kind::fills, "pools", 40, 60}}}));
  CHECK(file.read({.source = "pools", .first_number = 2, .last_number = 1'002}).value().gaps.empty());
  CHECK(file.read({.source = "pools", .first_number = 1'003, .last_number = 2'003}).value().gaps.size() == 1);
}

TEST_CASE("the log that a killed node has left is laid over its own file, and over no other") {
  namespace fs = std::filesystem;
  const test::scratch_tree folder;
  const auto path = folder.root() + "/history.sqlite";
  const auto copy = folder.root() + "/copy";
  REQUIRE(history::store::open(folder.root()).value().write(fills_from_to(1, 300)));
  std::size_t expected = 300;
  SUBCASE("a copy of an earlier time") {
    fs::copy(path, copy);
    REQUIRE(history::store::open(folder.root()).value().write(fills_from_to(301, 600)));
  }
  SUBCASE("a compacted copy of the file as the log has found it") {
    REQUIRE(history::store::open(folder.root()).value().file().sql().run("vacuum into '" + copy + "'"));
  }
  SUBCASE("the file itself, under another inode") {
    fs::copy(path, copy);
    expected = 400;
  }
  {
    auto killed = history::store::open(folder.root()).value();
    REQUIRE(killed.write(fills_from_to(601, 700)));
    killed.file().sql().keep_log_at_close();
  }
  fs::rename(copy, path);
  CHECK(sound_fill_count(folder.root()) == expected);
}

TEST_CASE("a copy that is written over the open file stays as it is") {
  namespace fs = std::filesystem;
  const test::scratch_tree folder;
  const auto path = folder.root() + "/history.sqlite";
  REQUIRE(history::store::open(folder.root()).value().write(fills_from_to(1, 300)));
  fs::copy(path, path + ".copy");
  REQUIRE(history::store::open(folder.root()).value().write(fills_from_to(301, 600)));
  {
    auto open = history::store::open(folder.root()).value();
    REQUIRE(open.write(fills_from_to(601, 700)));
    fs::copy(path + ".copy", path, fs::copy_options::overwrite_existing);
  }
  CHECK(sound_fill_count(folder.root()) == 300);
}

TEST_CASE("a batch that is cut short or of a newer format is refused") {
  auto bytes = history::encode(test::sample_history());
  CHECK(history::decode(bytes) == test::sample_history());
  CHECK_FALSE(history::decode(bytes.substr(0, bytes.size() - 2)));
  bytes[0] = 6;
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
        std::vector{history::gap{row_kind::fills, "pools", history::gap_reason::expired, 0, kept}});
  CHECK(file.read({.from_ms = kept}).value().gaps.empty());
}

TEST_CASE_FIXTURE(history_file, "only the latest day's points of profit are kept") {
  const history::profit_point next_day{history_noon_ms + history::day_ms, "2", "USD"};
  REQUIRE(file.write({.points = {{history_noon_ms, "1", "USD"}, next_day}}));
  CHECK(file.points().value() == std::vector{next_day});
}

TEST_CASE_FIXTURE(history_file, "the items of a backup restore all rows, and only the last has spans and cursors") {
  auto rows = test::sample_history();
  for (std::int64_t number = 6; rows.fills.size() <= history::copied_rows_max; ++number)
    rows.fills.push_back(sample_fill(number, history_noon_ms + number));
  rows.points.clear();
  REQUIRE(file.write(rows));
  history_file restored;
  history::backup_pages pages;
  while (const auto wanted = pages.next_query()) {
    CHECK(restored.file.cursors().empty());
    CHECK(restored.file.covered().spans.empty());
    auto page = file.read(*wanted).value();
    page.cursors = file.cursors();
    page.spans = file.covered().spans;
    const auto item = pages.take(std::move(page));
    CHECK(history::ends_backup(item) == !pages.next_query());
    REQUIRE(restored.file.write(item));
  }
  CHECK(all_rows_of(restored.file) == all_rows_of(file));
  CHECK(restored.file.read({.limit = 1'000}).value().fills == rows.fills);
}
