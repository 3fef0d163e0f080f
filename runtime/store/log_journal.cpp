#include "runtime/store/log_journal.hpp"

#include "runtime/base/rng.hpp"
#include "runtime/store/sync_counter.hpp"

#include <algorithm>

namespace cafnode::store {

namespace {

constexpr std::size_t unsynced_bytes_max = std::size_t{4} << 20U; // while nobody waits for a sync
constexpr std::size_t behind_part = 8;                            // trouble begins when that part of what may wait does

std::string sentence(const fault& wrong) {
  return wrong.hint.empty() ? wrong.message : wrong.message + "; " + wrong.hint;
}

std::string in_mib(std::size_t bytes) {
  return std::to_string(bytes >> 20U) + " MiB";
}

} // namespace

// -- opening ----------------------------------------------------------------------------------------------------------

result<std::unique_ptr<log_journal>> log_journal::open(std::unique_ptr<files> where, journal_options options,
                                                       digest& start, digest_maker maker, journal_calls calls) {
  auto snapshots = find_snapshots(*where);
  if (!snapshots)
    return base::failure{snapshots.fault()};
  const auto covered = snapshots.value().latest;
  open_snapshot snapshot;
  if (covered != 0) {
    auto latest = find_snapshot(*where, covered);
    if (!latest)
      return base::failure{latest.fault()};
    snapshot = std::move(latest).value();
    const auto read = read_snapshot(*where, snapshot, [&](std::string_view item) { start.recall(item); });
    if (!read)
      return base::failure{read.fault()};
    snapshot.size = read.value();
  }
  const auto apply = [&](std::uint64_t number, std::string_view record) { start.apply(number, record); };
  auto found = find_log(*where, covered, apply);
  if (!found)
    return base::failure{found.fault()};
  if (start.is_of_later_release())
    return base::failure{fault{where->path_of("") + " was written by a later version of caf-node",
                               "run that version, or restore a backup of this one", true}};
  auto& useless = found.value().useless;
  useless.insert(useless.end(), snapshots.value().useless.begin(), snapshots.value().useless.end());
  for (const auto& note : found.value().notes)
    calls.tell(note);
  std::unique_ptr<log_journal> opened{
      new log_journal{std::move(where), options, std::move(found).value(), std::move(maker), std::move(calls)}};
  opened->snapshot_ = std::move(snapshot);
  opened->is_snapshot_due_ = start.has_converted();
  opened->make_room();
  return opened;
}

log_journal::log_journal(std::unique_ptr<files> where, journal_options options, found_log found, digest_maker maker,
                         journal_calls calls)
    : where_{std::move(where)},
      options_{options},
      maker_{std::move(maker)},
      calls_{std::move(calls)},
      log_{*where_, options.log, found},
      synced_{found.next - 1},
      next_{found.next} {}

// -- anyone -----------------------------------------------------------------------------------------------------------

std::uint64_t log_journal::append(std::string_view record) {
  std::unique_lock held{mutex_};
  const auto number = next_++;
  if (lost_from_ != 0)
    return number;
  if (waiting_bytes() + record.size() > options_.waiting_bytes_max) {
    lost_from_ = number; // what came after a gap would be worth nothing
    held.unlock();
    calls_.tell(trouble());
    return number;
  }
  const bool is_first = pending_.empty();
  if (is_first || !pending_.back().add(record))
    static_cast<void>(pending_.emplace_back(number).add(record));
  pending_bytes_ += record.size() + sizeof(std::uint32_t);
  held.unlock();
  if (is_first)
    calls_.write();
  return number;
}

void log_journal::when_synced(std::uint64_t number, std::function<void()> reached) {
  std::unique_lock held{mutex_};
  if (lost_from_ != 0 && number >= lost_from_)
    return;
  if (number <= synced()) {
    held.unlock();
    return reached();
  }
  const auto later = [](std::uint64_t wanted, const waiter& one) { return wanted < one.number; };
  waiters_.insert(std::upper_bound(waiters_.begin(), waiters_.end(), number, later), {number, std::move(reached)});
  const bool may_be_written = pending_.empty(); // and only synced much later
  held.unlock();
  if (may_be_written)
    calls_.write();
}

bool log_journal::is_awaited() const {
  const std::lock_guard held{mutex_};
  return !waiters_.empty();
}

std::string log_journal::trouble() const {
  const std::lock_guard held{mutex_};
  if (lost_from_ != 0)
    return "the journal in " + where_->path_of("") + " ends with record " + std::to_string(lost_from_ - 1) +
           ": the disk took nothing until no more could be held in memory; make room on it, then start the node again";
  if (!place_trouble_.empty())
    return place_trouble_;
  if (!write_trouble_.empty())
    return write_trouble_;
  if (!room_trouble_.empty())
    return room_trouble_;
  if (waiting_bytes() > options_.waiting_bytes_max / behind_part)
    return "the disk under " + where_->path_of("") + " is behind: " + in_mib(waiting_bytes()) + " wait to be written";
  return {};
}

// -- who writes -------------------------------------------------------------------------------------------------------

bool log_journal::write_out() {
  std::vector<record_batch> fresh;
  {
    const std::lock_guard held{mutex_};
    if ((pending_.empty() && waiters_.empty() && log_.is_written()) ||
        (options_.ends_at_fault && !write_trouble_.empty()))
      return false;
    fresh.swap(pending_);
    log_bytes_ += std::exchange(pending_bytes_, 0);
  }
  auto written = write_and_sync(std::move(fresh));
  if (!written && !options_.ends_at_fault) // the log has left that segment, and another one may do
    written = write_and_sync({});
  settle(written);
  if (written && options_.ends_at_fault) // others count on this write: damage to it must not pass for a torn one
    log_.mark();
  return written.has_value();
}

outcome<done> log_journal::write_and_sync(std::vector<record_batch> fresh) {
  if (auto written = log_.write(std::move(fresh)); !written)
    return written;
  return is_awaited() || log_.unsynced_bytes() >= unsynced_bytes_max ? log_.sync() : done{};
}

void log_journal::settle(const outcome<done>& written) {
  const auto held_by_log = log_.unsynced_bytes();
  {
    const std::lock_guard held{mutex_};
    log_bytes_ = held_by_log;
  }
  if (!written || !options_.ends_at_fault)
    note(write_trouble_, written ? std::string{}
                                 : sentence(system_fault(written.fault(), "the journal in " + where_->path_of("") +
                                                                              " cannot be written to")));
  tell_synced();
}

/// Says it once, and once when it is over.
void log_journal::note(std::string& trouble, std::string now) {
  {
    const std::lock_guard held{mutex_};
    if (trouble == now)
      return;
    trouble = now;
  }
  calls_.tell(now.empty() ? "the journal in " + where_->path_of("") + " can be written to again" : now);
}

void log_journal::tell_synced() {
  const auto durable = log_.synced();
  if (const auto wrong = options_.counter ? options_.counter->raise(durable) : std::nullopt)
    calls_.tell(sentence(*wrong));
  std::vector<waiter> reached;
  {
    const std::lock_guard held{mutex_};
    const auto now = std::max(synced(), durable);
    synced_.store(now, std::memory_order_release);
    while (!waiters_.empty() && waiters_.front().number <= now) {
      reached.push_back(std::move(waiters_.front()));
      waiters_.pop_front();
    }
  }
  for (const auto& one : reached)
    one.reached();
}

// -- who tidies up ----------------------------------------------------------------------------------------------------

void log_journal::tidy_up() {
  if (const auto kept = log_.sync(); !kept && options_.ends_at_fault) // else it is written anew
    return settle(kept);
  tell_synced();
  if (const auto wrong = options_.counter ? options_.counter->sync() : std::nullopt)
    calls_.tell(sentence(*wrong));
  hold_place();
  make_room(); // the next file says how far the log was synced before it
  if (!log_.is_written())
    calls_.write();
  log_.mark();
  make_snapshot();
}

void log_journal::finish() {
  write_out();
  static_cast<void>(log_.sync());
  tell_synced();
  if (options_.counter)
    static_cast<void>(options_.counter->sync());
  log_.mark();
}

/// Somebody may remove, rename or replace the files while they are in use. All of them are open, so that nothing is
/// lost yet: what they hold is written anew where the next start will look for it.
void log_journal::hold_place() {
  const bool has_files = homeless_to_ != 0 || (log_.is_in_place() && snapshot_.is_in_place(*where_));
  if (!has_files || !where_->is_in_place()) {
    const auto lost =
        "the journal in " + where_->path_of("") + " was removed, renamed, replaced or cut short under the running node";
    if (place_trouble_.empty())
      note(place_trouble_, lost);
    if (const auto settled = where_->settle_again(); !settled)
      return note(place_trouble_, lost + ": " + sentence(settled.fault()));
    homeless_to_ = log_.leave_files();
  }
  if (homeless_to_ == 0)
    return;
  if (const auto wrong = homeless_to_ > 1 ? write_snapshot_until(homeless_to_) : std::nullopt)
    return note(place_trouble_, "the journal in " + where_->path_of("") +
                                    " was removed and cannot be written anew: " + sentence(*wrong));
  homeless_to_ = 0;
  note(place_trouble_, {});
}

/// While there is no room for the next segment, the rest of this one is for what must be kept.
void log_journal::make_room() {
  const auto made = log_.prepare();
  note(room_trouble_, made ? std::string{}
                           : sentence(system_fault(made.fault(), "the journal in " + where_->path_of("") +
                                                                     " has no room for what comes next")));
}

void log_journal::make_snapshot() {
  const auto end = log_.closed_end();
  const auto bytes = log_.closed_from(snapshot_.number + 1) * options_.log.segment_bytes;
  if (homeless_to_ != 0 || end == tried_ ||
      (!std::exchange(is_snapshot_due_, false) && bytes < std::max(options_.snapshot_bytes, snapshot_.size)))
    return;
  tried_ = end;
  if (const auto wrong = write_snapshot_until(end))
    calls_.tell("no snapshot was made, and the log grows: " + sentence(*wrong));
}

std::optional<fault> log_journal::replay_until(std::uint64_t end, digest& into) const {
  if (snapshot_.number != 0) {
    const auto old = read_snapshot(*where_, snapshot_, [&](std::string_view item) { into.recall(item); });
    if (!old)
      return old.fault();
  }
  const auto apply = [&](std::uint64_t number, std::string_view record) { into.apply(number, record); };
  if (const auto read = log_.read({snapshot_.number + 1, end}, apply); !read)
    return read.fault();
  return std::nullopt;
}

/// And removes what it covers.
std::optional<fault> log_journal::write_snapshot_until(std::uint64_t end) {
  const auto fresh = maker_();
  if (auto wrong = replay_until(end, *fresh))
    return wrong;
  auto written = write_snapshot(*where_, end - 1, base::rng{options_.log.seed ^ ~end}.next(), *fresh);
  if (!written)
    return written.fault();
  if (snapshot_.number != end - 1)
    remove_snapshot(*where_, snapshot_.number);
  snapshot_ = std::move(written).value();
  log_.drop_before(end);
  return std::nullopt;
}

} // namespace cafnode::store
