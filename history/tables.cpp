#include "history/tables.hpp"

#include "control/config/store_folder.hpp"

namespace cafnode::history {

namespace {

constexpr std::int64_t application_id = 0x43414648; // "CAFH"

constexpr std::string_view indexes =
    "create unique index if not exists fills_by_trade on fills (at_ms, trade_id, exchange_order_id, connection);"
    "create index if not exists fills_by_number on fills (source, number);"
    "create unique index if not exists orders_by_id on orders (placed_ms, order_id);"
    "create unique index if not exists profit_points_by_time on profit_points (at_ms);"
    "create unique index if not exists cursors_by_feed on cursors (kind, source, ledger);"
    "create unique index if not exists changes_by_id on changes (id);"
    "create index if not exists carried_changes on changes (source) where cause = 'carried';"
    "create unique index if not exists sums_by_share on sums (source, pool, key, instrument);";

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
    return fmt::format("create table if not exists {} ({}) strict;", Row::table, columns);
  return fmt::format("create table if not exists {0} ({1}, place text not null unique) strict;"
                     "create index if not exists {0}_by_key on {0} (key, place);"
                     "create index if not exists {0}_by_instrument on {0} (instrument, place);",
                     Row::table, columns);
}

} // namespace

store_result<std::int64_t> format_of(const sqlite_file& file) {
  const auto version = file.ask("pragma user_version");
  const auto owner = version ? file.ask("pragma application_id") : version;
  auto tables = owner ? file.ask("select count(*) from sqlite_schema") : owner;
  if (!tables || tables.value() == 0)
    return tables;
  if (owner.value() != application_id || version.value() < 1)
    return base::failure{control::damaged_fault(file.path(), "it is the database of another program")};
  if (version.value() > format)
    return base::failure{store_fault{
        control::store_errc::newer,
        fmt::format("{} has format {}, and this version reads up to {}", file.path(), version.value(), format),
        "run the release that wrote it, or move its folder away"}};
  return version.value();
}

store_result<stored> add_missing_tables(sqlite_file& file) {
  return file.run(fmt::format("{}{}{}{}{}{}{}{}{}{}pragma application_id = {};pragma user_version = {}",
                              table_definition<fill_row>(), table_definition<order_row>(), table_definition<day_row>(),
                              table_definition<profit_point>(), table_definition<cursor>(),
                              table_definition<change_row>(), table_definition<whole_span>(), table_definition<gap>(),
                              table_definition<share_row>(), indexes, application_id, format));
}

base::numeric number_in(const std::string& digits) {
  const auto read = base::numeric::parse(digits);
  return read ? read.value() : base::numeric{};
}

std::string sum_triggers() {
  std::string sql = "pragma recursive_triggers = on;"
                    "create temp table unsummed (source, pool, key, instrument, amount, is_negative, is_removed);";
  for (const bool is_removed : {false, true})
    sql += fmt::format(
        "create temp trigger fills_{0} after {0} on main.fills when {1}.pool != '' begin insert into unsummed values "
        "({1}.source, {1}.pool, {1}.key, {1}.instrument, {1}.amount, {1}.side != 'buy', {2}); end;"
        "create temp trigger changes_{0} after {0} on main.changes begin insert into unsummed values "
        "({1}.source, {1}.pool, {1}.key, {1}.instrument, {1}.change, 0, {2}); end;",
        is_removed ? "delete" : "insert", is_removed ? "old" : "new", is_removed ? 1 : 0);
  return sql;
}

store_result<bool> add_up(sqlite_statement rows, share_sizes& sizes) {
  for (bool has_removal = false;;) {
    const auto found = rows.step();
    if (!found || !found.value())
      return found ? store_result<bool>{has_removal} : found;
    const auto amount = number_in(rows.bytes(4));
    sizes[{rows.bytes(0), rows.bytes(1), rows.bytes(2), rows.bytes(3)}] +=
        rows.number(5) == rows.number(6) ? amount : -amount;
    has_removal = has_removal || rows.number(6) != 0;
  }
}

store_result<bool> update_sums(const sqlite_file& file, std::string_view rows) {
  share_sizes changes;
  auto has_removal = add_up(file.prepare(rows), changes);
  if (!has_removal)
    return has_removal;
  auto take = file.prepare("delete from sums where (source, pool, key, instrument) = (?, ?, ?, ?) returning size");
  std::vector<share_row> sums;
  for (auto& [name, size] : changes) {
    const auto& [source, pool, key, instrument] = name;
    auto found = take.bind_text(source).bind_text(pool).bind_text(key).bind_text(instrument).step();
    if (!found)
      return found;
    size += found.value() ? number_in(take.bytes(0)) : base::numeric{};
    std::ignore = take.reset();
    if (!size.is_zero())
      sums.push_back({source, pool, key, instrument, size.to_string()});
  }
  const auto done = insert_rows(file, sums);
  return done ? has_removal : base::failure{done.fault()};
}

store_result<stored> replace_coverage(sqlite_file& file, const coverage& covered) {
  auto done = file.run("delete from spans;delete from expired");
  done = done ? insert_rows(file, covered.spans) : done;
  return done ? insert_rows(file, covered.expired) : done;
}

} // namespace cafnode::history
