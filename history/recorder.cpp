#include "history/recorder.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/trading_thread.hpp"
#include "actors/orders/transfers.hpp"
#include "actors/risk/account_board.hpp"
#include "history/day_profits.hpp"
#include "history/disk_room.hpp"
#include "history/gaps.hpp"
#include "history/mapping_guard.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

namespace cafnode::history {

namespace {

std::string sentence_of(const store_fault& fault) {
  return fault.hint.empty() ? fault.message : fault.message + "; " + fault.hint;
}

std::vector<share_row> shares_in(const source_view& view, std::string_view source) {
  std::vector<share_row> shares;
  for (const auto& [holder, size] : orders::all_shares(view.records->positions()))
    shares.push_back({std::string{source}, holder.pool, holder.key, holder.instrument, size.to_string()});
  return shares;
}

/// 0: it has no ledger.
std::int64_t birth_of(const source_view& view) {
  auto birth_ms = view.ledgers.empty() ? 0 : no_end;
  for (const auto& followed : view.ledgers)
    birth_ms = std::min(birth_ms, followed.ledger->book().birth_ms());
  return birth_ms;
}

} // namespace

recorder::recorder(recorder_inputs inputs) : inputs_{std::move(inputs)}, filler_{inputs_.seed}, chance_{inputs_.seed} {
  sources_.push_back({own_source, inputs_.own});
  if (inputs_.pools)
    sources_.push_back({pools_source, inputs_.pools});
}

void recorder::expire_before(std::int64_t before_ms) {
  if (std::exchange(expired_before_ms_, before_ms) != before_ms)
    expiry_due_ = {};
}

base::result<std::int64_t, std::string> recorder::count_before(std::int64_t before_ms) const {
  if (!store_)
    return base::failure{summary_.trouble};
  const auto rows = store_->count_before(before_ms);
  if (!rows)
    return base::failure{rows.fault().message};
  return rows.value();
}

bool recorder::step(base::moment now) {
  if (now.steady < retry_due_)
    return false;
  const auto has_more = try_step(now);
  if (!has_more) {
    fail(has_more.fault(), now);
    return false;
  }
  summary_.missed_gaps =
      static_cast<std::size_t>(std::ranges::count(gaps_of(store_->covered()), gap_reason::missed, &gap::reason));
  return has_more.value();
}

void recorder::restart_sources() {
  for (auto& source : sources_) {
    source.rows = collector{source.name};
    source.is_written = false;
    source.carried_at.reset();
  }
}

store_result<stored> recorder::open_file() {
  // What it wrote to a removed file would be lost, and one that was copied back lacks rows that seem written.
  const bool is_replaced = store_ && store_->file().is_replaced();
  if (take_cut_mapping() || is_replaced) {
    store_.reset();
    restart_sources();
  }
  if (store_)
    return stored{};
  if (is_replaced || replacement_) {
    const auto found = shared_file::stamp_of(fmt::format("{}/{}", inputs_.folder, file_name));
    if (std::exchange(replacement_, found) != found && found != shared_file::stamp{})
      return base::failure{store_fault{control::store_errc::held, "another program has changed its file",
                                       "the node goes on when the file is at rest"}};
    replacement_.reset();
  }
  guard_mappings_of_thread();
  auto opened = store::open(inputs_.folder, inputs_.convert);
  if (!opened)
    return base::failure{opened.fault()};
  store_.emplace(std::move(opened).value());
  return summarize(true);
}

/// The log is emptied as soon as its reader has gone, even if no row comes.
store_result<stored> recorder::watch_log() {
  auto& file = store_->file();
  auto done = file.log_bytes() >= shared_file::checkpoint_bytes ? file.checkpoint() : stored{};
  std::string notice;
  if (file.log_bytes() > shared_file::held_log_bytes)
    notice = fmt::format("a reader keeps a query of {0} open, so {0}-wal has passed {1} MiB and goes on growing; end "
                         "that program",
                         file.sql().path(), shared_file::held_log_bytes >> 20U);
  if (std::exchange(summary_.open_reader, notice) != notice && inputs_.on_open_reader)
    inputs_.on_open_reader(notice);
  return done;
}

store_result<bool> recorder::try_step(base::moment now) {
  const auto opened = open_file();
  if (const auto done = opened ? watch_log() : opened; !done)
    return base::failure{done.fault()};
  const auto now_ms = base::to_unix_ms(now.wall);
  bool has_more = false;
  // First, since it is what makes room on a full disk.
  if (expired_before_ms_ != 0 && now.steady >= expiry_due_ &&
      (!inputs_.free_bytes || inputs_.free_bytes() >= disk_floor_bytes)) {
    const auto expired = store_->expire(expired_before_ms_);
    if (const auto done = expired ? summarize(false) : base::failure{expired.fault()}; !done)
      return base::failure{done.fault()};
    has_more = expired.value();
    expiry_due_ = has_more ? now.steady : now.steady + expire_every;
  }
  for (auto& source : sources_) {
    const auto collected = collect(source, now_ms);
    if (!collected)
      return collected;
    has_more = has_more || collected.value();
  }
  // Without new rows, only a write shows that the trouble is over.
  if (const auto done = summary_.trouble.empty() ? record_profit(now_ms) : write({.cursors = store_->cursors()}); !done)
    return base::failure{done.fault()};
  return has_more;
}

store_result<bool> recorder::collect(followed_source& source, std::int64_t now_ms) {
  batch rows;
  std::optional<std::vector<share_row>> shares;
  const bool has_more = orders::on_trading_thread([&] {
    const auto view = source.look();
    const auto found = source.rows.collect(view, store_->cursors(), now_ms, rows);
    source.spans.track(view, found, store_->covered().spans, store_->cursors(), now_ms, rows);
    source.is_written = view.is_current && !found.has_more;
    source.begins_ms = birth_of(view);
    if (!rows.gaps.empty())
      source.carried_at.reset();
    if (source.is_written && !view.ledgers.empty() && source.carried_at != store_->removals())
      shares = shares_in(view, source.name);
    return found.has_more;
  });
  auto done = rows.cursors.empty() && rows.spans.empty() ? stored{} : write(rows);
  if (done && shares) {
    done = store_->carry(source.name, *shares, now_ms);
    source.carried_at = store_->removals();
  }
  if (!done)
    return base::failure{done.fault()};
  return has_more;
}

store_result<stored> recorder::record_profit(std::int64_t now_ms) {
  const auto& source = sources_.back();
  const auto* written = find_cursor(store_->cursors(), row_kind::days, source.name);
  if (inputs_.accounts == nullptr || (written == nullptr && !source.is_written))
    return stored{};
  const auto valued = inputs_.accounts->take_valuation();
  if (is_valuation_due(valued ? valued->at_ms : written != nullptr ? written->at_ms : 0, now_ms))
    inputs_.accounts->want_valuation();
  if (!valued)
    return stored{};
  bool has_earlier_fills = false;
  if (written == nullptr) {
    const auto earlier =
        store_->read({.to_ms = valued->at_ms / day_ms * day_ms, .source = std::string{source.name}, .limit = 1});
    if (!earlier)
      return base::failure{earlier.fault()};
    has_earlier_fills = !earlier.value().fills.empty() || !earlier.value().gaps.empty();
  }
  return write(rows_of_valuation(valued->view, valued->at_ms, source.name, written, has_earlier_fills));
}

store_result<stored> recorder::write(const batch& rows) {
  if (const auto free = inputs_.free_bytes ? inputs_.free_bytes() : disk_reserve_bytes; free < disk_reserve_bytes) {
    const auto unused = store_->unused_bytes();
    if (!unused)
      return base::failure{unused.fault()};
    if (free < disk_floor_bytes || free + static_cast<std::uint64_t>(unused.value()) < disk_reserve_bytes)
      return base::failure{store_fault{control::store_errc::full,
                                       fmt::format("the disk of {} has less than {} MiB free, which are left to orders",
                                                   inputs_.folder, disk_reserve_bytes >> 20U),
                                       "make room; with history.keep_days, the file reuses the room of old rows"}};
  }
  auto done = store_->write(rows);
  if (!done)
    return done;
  backoff_.reset();
  set_trouble({});
  return summarize(!rows.points.empty());
}

store_result<stored> recorder::summarize(bool with_points) {
  const auto own = store_->first_number(own_source);
  const auto pooled = own ? store_->first_number(pools_source) : own;
  if (!pooled)
    return base::failure{pooled.fault()};
  summary_.first_own_fill = own.value();
  summary_.first_pool_fill = pooled.value();
  if (!with_points)
    return stored{};
  auto points = store_->points();
  if (!points)
    return base::failure{points.fault()};
  summary_.points = std::move(points).value();
  return stored{};
}

void recorder::fail(store_fault fault, base::moment now) {
  retry_due_ = now.steady + backoff_.next(chance_);
  restart_sources();
  // After these two, the file can still be read.
  if (fault.code != control::store_errc::full && fault.code != control::store_errc::held) {
    store_.reset();
    summary_.first_own_fill = summary_.first_pool_fill = 0;
  }
  if (fault.code == control::store_errc::damaged) {
    // A rename replaces no folder that holds anything, so an earlier damaged file is never lost.
    const auto aside = inputs_.folder + ".damaged";
    fault.hint = std::rename(inputs_.folder.c_str(), aside.c_str()) == 0
                     ? "it was moved to " + aside + ", and a new file is begun"
                     : "remove " + aside + ", so that it can be moved there";
  }
  set_trouble(sentence_of(fault));
}

void recorder::set_trouble(const std::string& trouble) {
  if (std::exchange(summary_.trouble, trouble) != trouble && inputs_.on_trouble)
    inputs_.on_trouble(trouble);
}

page_result recorder::read(const query& wanted, base::moment now, const std::function<bool()>& has_time) {
  while (step(now) && (!has_time || has_time()))
    continue;
  if (!store_)
    return base::failure{summary_.trouble};
  auto page = store_->read(wanted);
  if (!page) {
    fail(page.fault(), now);
    return base::failure{summary_.trouble};
  }
  add_pending_gaps(wanted, base::to_unix_ms(now.wall), page.value());
  auto& begins_ms = page.value().begins_ms;
  for (const auto& source : sources_)
    if (source.begins_ms != 0 && (wanted.source.empty() || wanted.source == source.name))
      begins_ms = begins_ms == 0 ? source.begins_ms : std::min(begins_ms, source.begins_ms);
  if (wanted.is_copy && wanted.after.empty() && wanted.source.empty()) { // for a backup
    page.value().cursors = store_->cursors();
    page.value().spans = store_->covered().spans;
    if (wanted.kind == row_kind::days)
      page.value().points = summary_.points;
  }
  return std::move(page).value();
}

/// The last whole span reaches to the present only while all rows are written.
void recorder::add_pending_gaps(const query& wanted, std::int64_t now_ms, batch& page) const {
  const bool is_of_days = wanted.kind == row_kind::days;
  for (const auto& source : sources_) {
    const auto* last = last_span(store_->covered().spans, wanted.kind, source.name);
    const auto whole_until_ms = last != nullptr ? last->to_ms : 0;
    const bool is_for_node = wanted.is_copy && wanted.source == source.name;
    const bool is_late = is_of_days && last != nullptr && now_ms - whole_until_ms > valuation_every_ms + gap_margin_ms;
    // Without a span it has had no ledger, and another node must not take that for an empty list.
    if ((source.is_written && !is_late && (last != nullptr || !is_for_node)) ||
        (is_of_days && &source != &sources_.back()))
      continue;
    auto missing = gap_between(wanted.kind, source.name, whole_until_ms, now_ms);
    missing.reason = gap_reason::pending;
    missing.from_ms -= is_of_days ? missing.from_ms % day_ms : 0;
    // A node that is behind may yet find a gap anywhere, so another node must not rely on its pages.
    const bool is_answered = wanted.first_number != 0 && !page.fills.empty();
    if (is_for_node || (concerns(missing, wanted) && !is_answered))
      page.gaps.push_back(std::move(missing));
  }
}

std::optional<gap_filler::request> recorder::next_request(const std::vector<std::string>& nodes, base::moment now) {
  if (!store_ || !summary_.trouble.empty())
    return std::nullopt;
  return filler_.next_request(gaps_of(store_->covered()), nodes, now.steady);
}

void recorder::on_answer(const std::optional<batch>& page, base::moment now) {
  const bool is_usable = page && store_ && !store_->file().is_replaced(); // else the next step opens the file anew
  batch rows;
  if (is_usable) {
    rows = {.fills = page->fills, .orders = page->orders, .days = page->days, .changes = page->changes};
    std::erase_if(rows.changes, [](const change_row& change) { return change.cause == carried_cause; });
  }
  auto done = is_usable ? write(rows) : stored{};
  const auto filled = filler_.on_answer(is_usable && done ? &*page : nullptr, now.steady);
  if (!filled.empty())
    done = write({.spans = filled});
  if (!rows.fills.empty() || !rows.changes.empty() || !filled.empty())
    sources_.back().carried_at.reset();
  if (!done)
    fail(done.fault(), now);
}

} // namespace cafnode::history
