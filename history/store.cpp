#include "history/store.hpp"

#include "control/config/store_folder.hpp"
#include "history/tables.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <map>
#include <sys/stat.h>
#include <tuple>
#include <utility>

namespace cafnode::history {

namespace {

/// The fills that change a position, with the columns of a change_row.
constexpr std::string_view fills_as_changes =
    "select at_ms, source, key, pool, instrument, 'fill', iif(side = 'buy', amount, '-' || amount), price, trade_id, "
    "'', place from fills where pool != ''";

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

/// A change whose time was not known keeps the time at which it was first written.
store_result<stored> insert_changes(const sqlite_file& file, const std::vector<change_row>& changes) {
  auto known = file.prepare("select 1 from changes where id = ?");
  return insert_rows(file, changes, [&known](const change_row& change) -> store_result<bool> {
    const auto found = known.reset().bind_text(change.id).step();
    return found ? store_result<bool>{!found.value()} : found;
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

/// One transaction makes the tables of an empty file, or converts those of an earlier format.
store_result<stored> bring_up_to_date(shared_file& shared, std::int64_t found_format, store::converter convert) {
  auto& file = shared.sql();
  if (found_format != 0 && convert == nullptr)
    return base::failure{store_fault{control::store_errc::newer, file.path() + " has an earlier format",
                                     "start a node on it, which converts it"}};
  auto done = shared.begin();
  done = done ? add_missing_tables(file) : done;
  done = done && found_format != 0 ? convert(file) : done;
  return done ? file.run("commit") : done;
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
  const auto condition = fmt::format("place > ?1 and place < ?2 {}", by_instrument         ? "and instrument = ?3"
                                                                     : !wanted.key.empty() ? "and key = ?3"
                                                                                           : "");
  const bool adds_fills = wanted.kind == row_kind::changes && !wanted.is_copy;
  const auto from_ms = wanted.from_ms - (wanted.kind == row_kind::days ? wanted.from_ms % day_ms : 0); // a day is whole
  const auto after = std::max(wanted.after, place_at(from_ms));
  const auto before = place_at(wanted.to_ms);
  auto select =
      file.prepare(fmt::format("select * from {} where {} {} order by place", Row::table, condition,
                               adds_fills ? fmt::format("union all {} and {}", fills_as_changes, condition) : ""));
  std::ignore = select.bind_text(after).bind_text(before);
  if (by_instrument || !wanted.key.empty())
    std::ignore = select.bind_text(by_instrument ? wanted.instrument : wanted.key);
  return fill_page(select, wanted, rows, next);
}

/// Numbers also jump at a restart, so a jump lacks fills only if a gap lies between the times of its two fills.
store_result<stored> read_by_number(const sqlite_file& file, const query& wanted, const std::vector<gap>& gaps,
                                    batch& page) {
  auto select = file.prepare("select * from fills where source = ? and number between ? and ? order by number");
  std::ignore = select.bind_text(wanted.source).bind(wanted.first_number).bind(wanted.last_number);
  auto earlier =
      file.prepare("select at_ms from fills where source = ? and number between 1 and ? order by number desc");
  const auto found = earlier.bind_text(wanted.source).bind(wanted.first_number - 1).step();
  if (!found)
    return base::failure{found.fault()};
  auto done = fill_page(select, wanted, page.fills, page.next);
  query jump{.from_ms = found.value() ? earlier.number(0) : 0};
  const auto add_gaps_until = [&](std::int64_t at_ms) {
    jump.to_ms = at_ms;
    for (const auto& missing : gaps)
      if (concerns(missing, jump))
        add_gap(page.gaps, missing);
  };
  auto expected = wanted.first_number;
  for (const auto& fill : page.fills) {
    if (std::exchange(expected, fill.number + 1) != fill.number)
      add_gaps_until(fill.at_ms + 1);
    jump.from_ms = fill.at_ms;
  }
  if (page.next.empty() && expected <= wanted.last_number)
    add_gaps_until(no_end);
  return done;
}

/// Gives how many rows it has deleted.
store_result<std::int64_t> delete_oldest(const sqlite_file& file, row_kind kind, std::int64_t before_ms,
                                         std::vector<gap>& gaps) {
  const auto before = place_at(before_ms);
  auto erase =
      file.prepare(fmt::format("delete from {0} where rowid in (select rowid from {0} where place < ? order by "
                               "place limit ?) returning source",
                               to_string(kind)));
  std::ignore = erase.bind_text(before).bind(store::expired_rows_max);
  for (std::int64_t count = 0;; ++count) {
    const auto found = erase.step();
    if (!found)
      return base::failure{found.fault()};
    if (!found.value())
      return count;
    add_gap(gaps, {kind, erase.bytes(0), gap_reason::expired, 0, before_ms});
  }
}

/// No other node is asked for rows that would be deleted at once.
void expire_gaps(coverage& covered, std::int64_t before_ms) {
  for (const auto& known : gaps_of(covered))
    if (known.to_ms <= before_ms)
      add_gap(covered.expired, {known.kind, known.source, gap_reason::expired, 0, known.to_ms});
}

/// The gaps of the list of changes include those of the fills.
std::vector<gap> gaps_of_query(const coverage& covered, const query& wanted) {
  std::vector<gap> gaps;
  for (auto missing : gaps_of(covered)) {
    if (missing.kind == row_kind::fills && wanted.kind == row_kind::changes && !wanted.is_copy)
      missing.kind = row_kind::changes;
    if (concerns(missing, wanted))
      add_gap(gaps, missing);
  }
  return gaps;
}

/// Rows that do not add up prove a gap, even if none is known.
std::int64_t time_to_carry(coverage& covered, const std::string& source, std::int64_t now_ms) {
  std::int64_t end_ms = 0;
  for (const auto& missing : gaps_of_query(covered, {.kind = row_kind::changes, .source = source}))
    end_ms = std::max(end_ms, missing.to_ms);
  if (end_ms != 0)
    return std::min(end_ms, now_ms);
  add_span(covered.spans, {row_kind::changes, source, now_ms, now_ms + 1});
  take_out(covered, {row_kind::changes, source, gap_reason::missed, 0, now_ms});
  return now_ms;
}

} // namespace

const cursor* find_cursor(const std::vector<cursor>& cursors, row_kind kind, std::string_view source,
                          std::string_view ledger) {
  const auto found = std::ranges::find_if(cursors, [&](const cursor& known) {
    return known.kind == kind && known.source == source && known.ledger == ledger;
  });
  return found == cursors.end() ? nullptr : &*found;
}

store_result<store> store::open(const std::string& folder, converter convert) {
  if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST)
    return base::failure{control::system_fault(errno, "cannot make the folder " + folder)};
  auto shared = shared_file::open(fmt::format("{}/{}", folder, file_name));
  if (!shared)
    return base::failure{shared.fault()};
  store opened{std::move(shared).value()};
  const auto found = format_of(opened.file_);
  if (!found)
    return base::failure{found.fault()};
  auto done = found.value() == format ? stored{} : bring_up_to_date(opened.file(), found.value(), convert);
  done = done ? opened.file().checkpoint() : done; // so that the next log is sealed
  done = done ? opened.file_.run(sum_triggers()) : done;
  if (!done)
    return base::failure{done.fault()};
  auto spans = whole_table<whole_span>(opened.file_);
  auto expired = whole_table<gap>(opened.file_);
  auto cursors = whole_table<cursor>(opened.file_);
  if (!spans || !expired || !cursors)
    return base::failure{!spans ? spans.fault() : !expired ? expired.fault() : cursors.fault()};
  opened.covered_ = {std::move(spans).value(), std::move(expired).value()};
  opened.cursors_ = std::move(cursors).value();
  return opened;
}

template<class Change>
store_result<stored> store::transact(const Change& change) {
  auto covered = covered_;
  auto done = shared_->log_bytes() >= shared_file::checkpoint_bytes ? shared_->checkpoint() : stored{};
  done = done ? shared_->begin() : done;
  done = done ? change(covered) : done;
  if (done && covered != covered_)
    done = replace_coverage(file_, covered);
  const auto has_removal = done ? update_sums(file_) : base::failure{done.fault()};
  done = has_removal ? file_.run("commit") : base::failure{has_removal.fault()};
  if (!done) {
    file_.roll_back();
    return done;
  }
  covered_ = std::move(covered);
  removals_ += has_removal.value() ? 1U : 0U;
  return done;
}

store_result<stored> store::write(const batch& rows) {
  auto written = transact([&](coverage& covered) {
    for (const auto& span : rows.spans)
      add_span(covered.spans, span);
    for (const auto& missing : rows.gaps)
      take_out(covered, missing);
    auto done = insert_fills(file_, rows.fills);
    done = done ? insert_changes(file_, rows.changes) : done;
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

store_result<stored> store::carry(std::string_view source, const std::vector<share_row>& shares, std::int64_t now_ms) {
  return transact([&](coverage& covered) -> store_result<stored> {
    const auto erased =
        file_.prepare("delete from changes where cause = 'carried' and source = ?").bind_text(source).run();
    const auto summed = erased ? update_sums(file_) : base::failure{erased.fault()};
    auto sums = file_.prepare("select *, 1, 0 from sums where source = ?");
    std::ignore = sums.bind_text(source);
    share_sizes lacking;
    if (const auto added = summed ? add_up(std::move(sums), lacking) : summed; !added)
      return base::failure{added.fault()};
    for (const auto& share : shares)
      lacking[{share.source, share.pool, share.key, share.instrument}] += number_in(share.size);
    std::erase_if(lacking, [](const auto& share) { return share.second.is_zero(); });
    const auto at_ms = lacking.empty() ? 0 : time_to_carry(covered, std::string{source}, now_ms);
    std::vector<change_row> carried;
    for (const auto& [name, size] : lacking) {
      auto& row = carried.emplace_back(
          change_row{at_ms, name[0], name[2], name[1], name[3], std::string{carried_cause}, size.to_string()});
      row.id = id_of_change(row, {});
    }
    return insert_rows(file_, carried);
  });
}

store_result<bool> store::expire(std::int64_t before_ms) {
  bool has_more = false;
  const auto done = transact([&](coverage& covered) -> store_result<stored> {
    expire_gaps(covered, before_ms);
    for (const auto kind : row_kinds) {
      const auto deleted = delete_oldest(file_, kind, before_ms, covered.expired);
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
  auto gaps = gaps_of_query(covered_, wanted);
  const auto done = wanted.kind == row_kind::days      ? read_by_time(file_, wanted, page.days, page.next)
                    : wanted.kind == row_kind::orders  ? read_by_time(file_, wanted, page.orders, page.next)
                    : wanted.kind == row_kind::changes ? read_by_time(file_, wanted, page.changes, page.next)
                    : wanted.first_number == 0         ? read_by_time(file_, wanted, page.fills, page.next)
                                                       : read_by_number(file_, wanted, gaps, page);
  if (!done)
    return base::failure{done.fault()};
  if (wanted.kind != row_kind::fills || wanted.first_number == 0)
    page.gaps = std::move(gaps);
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
