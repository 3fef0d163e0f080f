#include "history/store.hpp"

#include "control/config/store_folder.hpp"
#include "history/gaps.hpp"
#include "runtime/base/descriptor.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <sys/stat.h>
#include <tuple>
#include <utility>

namespace cafnode::history {

namespace {

using control::sqlite_file;
using control::sqlite_statement;

constexpr std::int64_t application_id = 0x43414648;               // "CAFH"
constexpr std::uint64_t file_bytes_max = std::uint64_t{1} << 41U; // the retention and the disk bound it sooner

constexpr std::string_view indexes =
    "create unique index fills_by_trade on fills (at_ms, trade_id, exchange_order_id, connection);"
    "create index fills_by_number on fills (source, number);"
    "create unique index orders_by_id on orders (placed_ms, order_id);"
    "create unique index profit_points_by_time on profit_points (at_ms);"
    "create unique index cursors_by_feed on cursors (kind, source, ledger);";

template<class Row>
concept has_place = requires(const Row& row) {
  place_of(row);
};

template<class Value>
concept is_number = std::is_integral_v<Value> || std::is_enum_v<Value>;

template<class Row>
std::string table_definition() {
  std::string columns;
  const Row example;
  Row::columns(example, [&columns]<class Value>(std::string_view name, const Value&) {
    const auto* type = is_number<Value>                     ? "integer not null"
                       : std::is_same_v<Value, std::string> ? "text not null"
                                                            : "text";
    columns += fmt::format("{}{} {}", columns.empty() ? "" : ", ", name, type);
  });
  if (!has_place<Row>)
    return fmt::format("create table {} ({}) strict;", Row::table, columns);
  return fmt::format("create table {0} ({1}, place text not null unique) strict;"
                     "create index {0}_by_key on {0} (key, place);"
                     "create index {0}_by_instrument on {0} (instrument, place);",
                     Row::table, columns);
}

store_result<stored> check_format(sqlite_file& file) {
  const auto version = file.ask("pragma user_version");
  const auto owner = version ? file.ask("pragma application_id") : version;
  const auto tables = owner ? file.ask("select count(*) from sqlite_schema") : owner;
  if (!tables)
    return base::failure{tables.fault()};
  if (tables.value() == 0)
    return file.run(
        fmt::format("begin immediate;{}{}{}{}{}{}{}pragma application_id = {};pragma user_version = {};commit",
                    table_definition<fill_row>(), table_definition<order_row>(), table_definition<day_row>(),
                    table_definition<profit_point>(), table_definition<gap>(), table_definition<cursor>(), indexes,
                    application_id, format));
  if (owner.value() != application_id)
    return base::failure{control::damaged_fault(file.path(), "it is the database of another program")};
  if (version.value() > format)
    return base::failure{store_fault{
        control::store_errc::newer,
        fmt::format("{} has format {}, and this version reads up to {}", file.path(), version.value(), format),
        "run the release that wrote it, or move its folder away"}};
  return stored{};
}

template<class Value>
void bind_column(sqlite_statement& statement, const Value& value) {
  if constexpr (is_number<Value>)
    std::ignore = statement.bind(static_cast<std::int64_t>(value));
  else if constexpr (std::is_same_v<Value, std::string>)
    std::ignore = statement.bind_text(value);
  else
    std::ignore = value ? statement.bind_text(*value) : statement.bind_null();
}

template<class Row>
Row row_of(const sqlite_statement& statement) {
  Row row;
  int column = 0;
  Row::columns(row, [&]<class Value>(std::string_view, Value& value) {
    if constexpr (is_number<Value>)
      value = static_cast<Value>(statement.number(column));
    else if (!statement.is_null(column))
      value = statement.bytes(column);
    ++column;
  });
  return row;
}

template<class Row>
int column_count() {
  int count = 0;
  const Row example;
  Row::columns(example, [&count](std::string_view, const auto&) { ++count; });
  return count;
}

/// `admit` prepares the file for a row, and says whether to write it.
template<class Row, class Admit>
store_result<stored> insert_rows(const sqlite_file& file, const std::vector<Row>& rows, Admit admit) {
  if (rows.empty())
    return stored{};
  std::string slots = has_place<Row> ? "?,?" : "?";
  for (int column = 1; column < column_count<Row>(); ++column)
    slots += ",?";
  auto insert = file.prepare(fmt::format("insert or replace into {} values ({})", Row::table, slots));
  for (const auto& row : rows) {
    const store_result<bool> is_admitted = admit(row);
    if (!is_admitted)
      return base::failure{is_admitted.fault()};
    if (!is_admitted.value())
      continue;
    std::ignore = insert.reset();
    Row::columns(row, [&insert](std::string_view, const auto& value) { bind_column(insert, value); });
    std::string place;
    if constexpr (has_place<Row>)
      bind_column(insert, place = place_of(row));
    if (auto done = insert.run(); !done)
      return done;
  }
  return stored{};
}

template<class Row>
store_result<stored> insert_rows(const sqlite_file& file, const std::vector<Row>& rows) {
  return insert_rows(file, rows, [](const Row&) { return true; });
}

/// After a restore or a recovery of the log, a number can be given twice. The earlier fill stays, without a number.
store_result<stored> insert_fills(const sqlite_file& file, const std::vector<fill_row>& fills) {
  auto release = file.prepare("update fills set number = 0 where source = ? and number = ? and number != 0");
  return insert_rows(file, fills, [&release](const fill_row& fill) -> store_result<bool> {
    if (const auto done = release.reset().bind_text(fill.source).bind(fill.number).run(); !done)
      return base::failure{done.fault()};
    return true;
  });
}

/// A position without a profit gets no row, since a chain of options has thousands that are closed.
store_result<stored> insert_days(const sqlite_file& file, const std::vector<day_row>& days) {
  auto known = file.prepare("select as_of_ms from days where place = ?");
  return insert_rows(file, days, [&known](const day_row& day) -> store_result<bool> {
    const auto place = place_of(day);
    const auto found = known.reset().bind_text(place).step();
    if (!found)
      return found;
    return found.value() ? known.number(0) <= day.as_of_ms : day.instrument.empty() || day.profit != "0";
  });
}

store_result<stored> insert_points(const sqlite_file& file, const std::vector<profit_point>& points) {
  auto forget = file.prepare("delete from profit_points where at_ms / ?1 != ?2 / ?1");
  return insert_rows(file, points, [&forget](const profit_point& point) -> store_result<bool> {
    if (const auto done = forget.reset().bind(day_ms).bind(point.at_ms).run(); !done)
      return base::failure{done.fault()};
    return true;
  });
}

template<class Row>
store_result<std::vector<Row>> whole_table(const sqlite_file& file) {
  std::vector<Row> rows;
  auto select = file.prepare(fmt::format("select * from {} order by rowid", Row::table));
  for (;;) {
    const auto found = select.step();
    if (!found)
      return base::failure{found.fault()};
    if (!found.value())
      return rows;
    rows.push_back(row_of<Row>(select));
  }
}

bool wants_only_sums(const query& wanted) {
  return wanted.kind == row_kind::days && wanted.instrument.empty() && !wanted.is_copy;
}

template<class Row>
bool is_wanted(const query& wanted, const Row& row) {
  return (wanted.source.empty() || row.source == wanted.source) && (wanted.key.empty() || row.key == wanted.key) &&
         (row.instrument == wanted.instrument || (wanted.instrument.empty() && !wants_only_sums(wanted))) &&
         (wanted.pools.empty() || std::ranges::count(wanted.pools, row.pool) != 0);
}

/// `select` gives rows in the order of the page, each followed by its place. The statement has one condition at most
/// that an index serves, and all others are checked here, where the rows can be counted.
template<class Row>
store_result<stored> fill_page(sqlite_statement& select, const query& wanted, std::vector<Row>& rows,
                               std::string& next) {
  const int place_column = column_count<Row>();
  std::string last_place;
  for (std::size_t scanned = 0;; ++scanned) {
    const auto found = select.step();
    if (!found)
      return base::failure{found.fault()};
    if (!found.value())
      return stored{};
    if (rows.size() == wanted.limit || scanned == store::scanned_rows_max) {
      next = std::move(last_place);
      return stored{};
    }
    last_place = select.bytes(place_column);
    if (auto row = row_of<Row>(select); is_wanted(wanted, row))
      rows.push_back(std::move(row));
  }
}

template<class Row>
store_result<stored> read_by_time(const sqlite_file& file, const query& wanted, std::vector<Row>& rows,
                                  std::string& next) {
  const bool by_instrument = !wanted.instrument.empty() || wants_only_sums(wanted);
  const auto* condition = by_instrument ? "and instrument = ?" : !wanted.key.empty() ? "and key = ?" : "";
  const auto from_ms = wanted.from_ms - (wanted.kind == row_kind::days ? wanted.from_ms % day_ms : 0); // a day is whole
  const auto after = std::max(wanted.after, place_at(from_ms));
  const auto before = place_at(wanted.to_ms);
  auto select = file.prepare(
      fmt::format("select * from {} where place > ? and place < ? {} order by place", Row::table, condition));
  std::ignore = select.bind_text(after).bind_text(before);
  if (by_instrument || !wanted.key.empty())
    std::ignore = select.bind_text(by_instrument ? wanted.instrument : wanted.key);
  return fill_page(select, wanted, rows, next);
}

store_result<stored> read_by_number(const sqlite_file& file, const query& wanted, batch& page) {
  auto select = file.prepare("select * from fills where source = ? and number between ? and ? order by number");
  std::ignore = select.bind_text(wanted.source).bind(wanted.first_number).bind(wanted.last_number);
  return fill_page(select, wanted, page.fills, page.next);
}

/// Gives how many rows it has deleted.
store_result<std::int64_t> delete_oldest(const sqlite_file& file, row_kind kind, std::int64_t before_ms,
                                         std::vector<gap>& gaps) {
  const auto before = place_at(before_ms);
  auto erase =
      file.prepare(fmt::format("delete from {0} where rowid in (select rowid from {0} where place < ? order by "
                               "place limit ?) returning source, {1}",
                               to_string(kind), kind == row_kind::fills ? "number" : "0"));
  std::ignore = erase.bind_text(before).bind(store::expired_rows_max);
  for (std::int64_t count = 0;; ++count) {
    const auto found = erase.step();
    if (!found)
      return base::failure{found.fault()};
    if (!found.value())
      return count;
    add_gap(gaps, {kind, erase.bytes(0), gap_reason::expired, 0, before_ms, 0, erase.number(1)});
  }
}

/// No other node is asked for rows that would be deleted at once.
void expire_gaps(std::vector<gap>& gaps, std::int64_t before_ms) {
  for (auto known : std::exchange(gaps, {})) {
    if (known.to_ms <= before_ms && known.reason == gap_reason::missed)
      known = {known.kind, known.source, gap_reason::expired, 0, known.to_ms, 0, known.last_number};
    add_gap(gaps, known);
  }
}

} // namespace

const cursor* find_cursor(const std::vector<cursor>& cursors, row_kind kind, std::string_view source,
                          std::string_view ledger) {
  const auto found = std::ranges::find_if(cursors, [&](const cursor& known) {
    return known.kind == kind && known.source == source && known.ledger == ledger;
  });
  return found == cursors.end() ? nullptr : &*found;
}

store_result<store> store::open(const std::string& folder) {
  const auto path = folder + "/history.sqlite";
  if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST)
    return base::failure{control::system_fault(errno, "cannot make the folder " + folder)};
  if (base::descriptor{::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)}.get() < 0 &&
      errno != EEXIST)
    return base::failure{control::system_fault(errno, "cannot make " + path)};
  auto file = sqlite_file::open(path, file_bytes_max, nullptr, control::sqlite_mode::shared);
  if (!file)
    return base::failure{file.fault()};
  if (const auto checked = check_format(file.value()); !checked)
    return base::failure{checked.fault()};
  auto gaps = whole_table<gap>(file.value());
  auto cursors = whole_table<cursor>(file.value());
  if (!gaps || !cursors)
    return base::failure{gaps ? cursors.fault() : gaps.fault()};
  store opened{std::move(file).value()};
  opened.gaps_ = std::move(gaps).value();
  opened.cursors_ = std::move(cursors).value();
  return opened;
}

template<class Change>
store_result<stored> store::transact(const Change& change) {
  auto gaps = gaps_;
  auto done = file_.run("begin immediate");
  if (done)
    done = change(gaps);
  if (done && gaps != gaps_) {
    done = file_.run("delete from gaps");
    done = done ? insert_rows(file_, gaps) : done;
  }
  if (done)
    done = file_.run("commit");
  if (done)
    gaps_ = std::move(gaps);
  else
    file_.roll_back();
  return done;
}

store_result<stored> store::write(const batch& rows) {
  auto written = transact([&](std::vector<gap>& gaps) {
    for (const auto& added : rows.gaps)
      add_gap(gaps, added);
    auto done = insert_fills(file_, rows.fills);
    done = done ? insert_rows(file_, rows.orders) : done;
    done = done ? insert_days(file_, rows.days) : done;
    done = done ? insert_points(file_, rows.points) : done;
    return done ? insert_rows(file_, rows.cursors) : done;
  });
  if (!written)
    return written;
  for (const auto& moved : rows.cursors) {
    if (const auto* known = find_cursor(cursors_, moved.kind, moved.source, moved.ledger))
      cursors_[static_cast<std::size_t>(known - cursors_.data())] = moved;
    else
      cursors_.push_back(moved);
  }
  return written;
}

store_result<stored> store::replace_gap(const gap& known, const std::optional<gap>& remainder) {
  return transact([&](std::vector<gap>& gaps) -> store_result<stored> {
    if (std::erase(gaps, known) != 0 && remainder)
      add_gap(gaps, *remainder);
    return stored{};
  });
}

store_result<bool> store::expire(std::int64_t before_ms) {
  bool has_more = false;
  const auto done = transact([&](std::vector<gap>& gaps) -> store_result<stored> {
    expire_gaps(gaps, before_ms);
    for (const auto kind : {row_kind::fills, row_kind::orders, row_kind::days}) {
      const auto deleted = delete_oldest(file_, kind, before_ms, gaps);
      if (!deleted)
        return base::failure{deleted.fault()};
      has_more = has_more || deleted.value() == expired_rows_max;
    }
    return stored{};
  });
  if (!done)
    return base::failure{done.fault()};
  return has_more;
}

store_result<batch> store::read(const query& wanted) const {
  batch page;
  const auto done = wanted.kind == row_kind::days     ? read_by_time(file_, wanted, page.days, page.next)
                    : wanted.kind == row_kind::orders ? read_by_time(file_, wanted, page.orders, page.next)
                    : wanted.first_number == 0        ? read_by_time(file_, wanted, page.fills, page.next)
                                                      : read_by_number(file_, wanted, page);
  if (!done)
    return base::failure{done.fault()};
  for (const auto& known : gaps_)
    if (concerns(known, wanted))
      page.gaps.push_back(known);
  return page;
}

store_result<std::vector<profit_point>> store::points() const {
  return whole_table<profit_point>(file_);
}

store_result<std::int64_t> store::first_number(std::string_view source) const {
  auto select = file_.prepare("select min(number) from fills where source = ? and number > 0");
  if (const auto found = select.bind_text(source).step(); !found)
    return base::failure{found.fault()};
  return select.number(0);
}

store_result<std::int64_t> store::count_before(std::int64_t before_ms) const {
  std::string sum = "select 0";
  for (const auto kind : {row_kind::fills, row_kind::orders, row_kind::days})
    sum += fmt::format(" + (select count(*) from {} where place < '{}')", to_string(kind), place_at(before_ms));
  return file_.ask(sum);
}

store_result<std::int64_t> store::unused_bytes() const {
  return file_.ask("select freelist_count * page_size from pragma_freelist_count, pragma_page_size");
}

} // namespace cafnode::history
