#include "actors/orders/rollback_mark.hpp"

#include "actors/orders/checked_time.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/orders/rollback_check.hpp"
#include "runtime/base/points.hpp"
#include "runtime/store/sync_counter.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <sstream>

namespace cafnode::orders {

namespace {

constexpr std::string_view unconfirmed_note = "unconfirmed";
constexpr std::string_view lost_journal_note = "follows a lost journal";

/// The id and the generation of the counter that follows the journal, or one of the next two. A journal without this
/// note is new, or from a release that kept no counter.
constexpr std::string_view counter_note = "counter";
constexpr std::string_view no_counter = "none";
constexpr std::string_view from_backup = "restored";

enum class journal_age : std::uint8_t { latest, put_back, unconfirmed };

std::string rollback_news_note(const std::string& ledger) {
  return "put back " + ledger;
}

std::string gap_note(const std::string& ledger) {
  return "unproven " + ledger;
}

std::int64_t time_in(std::string_view note) {
  std::int64_t at_ms = 0;
  std::from_chars(note.data(), note.data() + note.size(), at_ms);
  return at_ms;
}

std::string note_in(ledger_archive& archive, std::string_view name) {
  const auto found = archive.notes().find(name);
  return found == archive.notes().end() ? std::string{} : found->second;
}

std::int64_t last_placed_ms(const ledger& book, std::int64_t at_least_ms) {
  for (const auto& [number, one] : book.live())
    at_least_ms = std::max(at_least_ms, one.placed_ms);
  return at_least_ms;
}

std::int64_t last_placed_ms(ledger_archive& archive, std::int64_t at_least_ms) {
  for (const auto& [name, each] : archive.ledgers())
    at_least_ms = last_placed_ms(each.book, at_least_ms);
  return at_least_ms;
}

/// None: the note is not of this counter.
std::optional<std::uint64_t> generation_in(std::string_view note, const store::counter_value& counter) {
  const auto id = fmt::format("{} ", counter.id);
  std::uint64_t generation = 0;
  if (!note.starts_with(id) ||
      std::from_chars(note.data() + id.size(), note.data() + note.size(), generation).ec != std::errc{})
    return std::nullopt;
  return generation;
}

journal_age age_of(std::string_view note, std::uint64_t last_record, const store::counter_value& counter) {
  if (note.empty()) // the first start with a counter has nothing to compare, as at an upgrade
    return counter.generation == 0 ? journal_age::latest : journal_age::unconfirmed;
  const auto generation = generation_in(note, counter);
  if (!generation)
    return journal_age::unconfirmed;
  const bool is_behind = std::pair{*generation, last_record} < std::pair{counter.generation, counter.record};
  return (is_behind && !CAFNODE_MUTANT(counter_ignored)) || CAFNODE_MUTANT(every_start_is_rollback)
             ? journal_age::put_back
             : journal_age::latest;
}

/// Appends records to a journal, and applies them to what was read from it.
struct archive_writer {
  ledger_archive& archive;
  store::journal& journal;

  std::uint64_t write(const std::string& record) const {
    const auto number = journal.append(record);
    archive.apply(number, record);
    return number;
  }
};

/// Each generation since the copy may have begun with such a leap itself, so `leaps` is one more than those.
void mark_put_back(const archive_writer& to, std::uint64_t leaps, std::int64_t now_ms) {
  auto& archive = to.archive;
  const auto until_ms = last_placed_ms(archive, std::max(now_ms, time_in(note_in(archive, rollback_note))));
  const auto skipped = leaps * numbers_after_rollback;
  to.write(ledger_archive::note(rollback_note, std::to_string(until_ms)));
  to.write(ledger_archive::note(noticed_copy_note, std::to_string(until_ms)));
  to.write(ledger_archive::last_fill(archive.fills().last() + skipped));
  for (const auto& [name, each] : archive.ledgers()) {
    to.write(ledger_archive::record(name, skip_past(each.book, each.book.last_number() + skipped)));
    to.write(ledger_archive::note(rollback_news_note(name), "1"));
  }
}

/// It skips no numbers: a node without a counter would use them up by its restarts. False: no order is affected.
bool mark_unconfirmed(const archive_writer& to) {
  const auto until_ms = last_placed_ms(to.archive, 0);
  if (until_ms > time_in(note_in(to.archive, unconfirmed_note)))
    to.write(ledger_archive::note(unconfirmed_note, std::to_string(until_ms)));
  return until_ms != 0;
}

} // namespace

std::int64_t rolled_back_ms(const order_records& records) {
  return time_in(records.note(rollback_note));
}

std::int64_t unconfirmed_ms(const order_records& records) {
  return time_in(records.note(unconfirmed_note));
}

bool follows_lost_journal(const order_records& records) {
  return !records.note(lost_journal_note).empty();
}

void mark_rollback(order_records& records) {
  auto until_ms = std::max<std::int64_t>(1, rolled_back_ms(records));
  for (const auto& each : records.opened())
    until_ms = each->read([until_ms](const ledger& book) { return last_placed_ms(book, until_ms); });
  records.write_note(std::string{rollback_note}, std::to_string(until_ms));
  records.write_note(std::string{noticed_copy_note}, std::to_string(until_ms));
}

void mark_restored(ledger_archive& archive, std::int64_t taken_ms) {
  for (auto& [name, each] : archive.ledgers())
    each.book.apply(skip_past(each.book, each.book.last_number() + numbers_after_rollback));
  archive.fills().recall_last(archive.fills().last() + numbers_after_rollback);
  archive.notes().insert_or_assign(std::string{rollback_note}, std::to_string(last_placed_ms(archive, taken_ms)));
  archive.notes().insert_or_assign(std::string{counter_note}, std::string{from_backup});
}

void limit_rollback_mark(order_records& records, std::int64_t exchange_ms) {
  if (rolled_back_ms(records) > exchange_ms + clock_error_max.count())
    records.write_note(std::string{rollback_note}, std::to_string(exchange_ms));
}

/// The counter's note is written last, and the counter follows only from that record on. So a start that is cut short
/// leaves both as they were, and the next start comes to the same result.
std::string check_against_counter(ledger_archive& found, store::journal& journal, store::sync_counter* counter,
                                  std::int64_t now_ms) {
  const archive_writer to{found, journal};
  const auto note = note_in(found, counter_note);
  const auto counted = counter != nullptr ? counter->found() : store::counter_value{};
  const auto age = counter != nullptr ? age_of(note, journal.synced(), counted) : journal_age::unconfirmed;
  const auto generation = generation_in(note, counted);
  if (note.empty() && counted.generation != 0)
    to.write(ledger_archive::note(lost_journal_note, "1"));
  if (age != journal_age::latest && note != from_backup)
    to.write(ledger_archive::note(unconfirmed_log_note, "1"));
  std::string news;
  if (age == journal_age::put_back) {
    mark_put_back(to, counted.generation - std::min(*generation, counted.generation) + 1, now_ms);
    news = "the state was put back from a copy: it is behind its counter. Trading is halted, and no order from before "
           "is placed again. Repeat what was changed since the copy: revoked keys, limits, halts and cancels";
  } else if (age == journal_age::unconfirmed && note != from_backup && mark_unconfirmed(to)) {
    news = "no counter confirms that the state is the latest, as after a reboot. So no order from before this start is "
           "placed again; those that still rest are kept";
  }
  if (counter == nullptr) {
    if (note != no_counter) // a counter that returns has missed this run
      to.write(ledger_archive::note(counter_note, no_counter));
  } else if (age == journal_age::latest && generation) {
    counter->follow(*generation, 0);
  } else {
    const auto next = counted.generation + 1;
    counter->follow(next, to.write(ledger_archive::note(counter_note, fmt::format("{} {}", counted.id, next))));
  }
  return news;
}

bool take_rollback_news(order_records& records, const std::string& ledger) {
  const auto name = rollback_news_note(ledger);
  if (records.note(name).empty())
    return false;
  records.write_note(name, {});
  return true;
}

std::optional<rollback_gap> unproven_gap(const order_records& records, const std::string& ledger) {
  std::istringstream note{records.note(gap_note(ledger))};
  rollback_gap gap;
  return note >> gap.above >> gap.up_to >> gap.since_ms ? std::optional{gap} : std::nullopt;
}

void note_unproven_gap(order_records& records, const std::string& ledger, const std::optional<rollback_gap>& gap) {
  const auto name = gap_note(ledger);
  auto text = gap ? fmt::format("{} {} {}", gap->above, gap->up_to, gap->since_ms) : std::string{};
  if (text != records.note(name))
    records.write_note(name, std::move(text));
}

} // namespace cafnode::orders
