#pragma once

#include "history/store.hpp"
#include "runtime/base/numeric.hpp"

#include <fmt/format.h>

#include <array>
#include <map>

// The tables of the history's file, and how rows go into them and come out.
namespace cafnode::history {

using control::sqlite_file;
using control::sqlite_statement;

template<class Row>
concept has_place = requires(const Row& row) {
  place_of(row);
};

template<class Value>
concept is_number = std::is_integral_v<Value> || std::is_enum_v<Value>;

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

template<class Row>
store_result<std::vector<Row>> whole_table(const sqlite_file& file, std::string_view table = Row::table) {
  std::vector<Row> rows;
  auto select = file.prepare(fmt::format("select * from {} order by rowid", table));
  for (;;) {
    const auto found = select.step();
    if (!found)
      return base::failure{found.fault()};
    if (!found.value())
      return rows;
    rows.push_back(row_of<Row>(select));
  }
}

using share_name = std::array<std::string, 4>; // the source, the pool, the key and the instrument
using share_sizes = std::map<share_name, base::numeric>;

/// 0: the file is empty.
[[nodiscard]] store_result<std::int64_t> format_of(const sqlite_file& file);

/// Also marks the file as one of today's format. Call it within a transaction.
[[nodiscard]] store_result<stored> add_missing_tables(sqlite_file& file);

[[nodiscard]] store_result<stored> replace_coverage(sqlite_file& file, const coverage& covered);

/// Zero if the digits are no number.
[[nodiscard]] base::numeric number_in(const std::string& digits);

/// Whichever statement adds, replaces or deletes a row, these triggers note it for `update_sums`. They belong to this
/// connection, so other programs find none in the file.
[[nodiscard]] std::string sum_triggers();

/// `rows` has the columns of the triggers' table. True: a row was removed.
[[nodiscard]] store_result<bool> add_up(sqlite_statement rows, share_sizes& sizes);

/// Adds those rows to the sums of their shares. True: a row was removed.
[[nodiscard]] store_result<bool> update_sums(const sqlite_file& file,
                                             std::string_view rows = "delete from unsummed returning *");

} // namespace cafnode::history
