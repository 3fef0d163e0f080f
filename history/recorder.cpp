#include "history/recorder.hpp"

#include "actors/orders/trading_thread.hpp"
#include "actors/risk/account_board.hpp"
#include "history/day_profits.hpp"
#include "history/disk_room.hpp"
#include "history/gaps.hpp"
#include "history/mapping_guard.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <sys/stat.h>

namespace cafnode::history {

namespace {

std::string sentence_of(const store_fault& fault) {
  return fault.hint.empty() ? fault.message : fault.message + "; " + fault.hint;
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
  left_as_ = stamp_of_file();
  if (!has_more) {
    fail(has_more.fault(), now);
    return false;
  }
  summary_.missed_gaps = static_cast<std::size_t>(std::ranges::count(store_->gaps(), gap_reason::missed, &gap::reason));
  return has_more.value();
}

/// All zero if there is none.
recorder::file_stamp recorder::stamp_of_file() const {
  struct stat file {};

  if (::stat((inputs_.folder + "/history.sqlite").c_str(), &file) != 0)
    return {};
  return {static_cast<std::int64_t>(file.st_ino), file.st_size, file.st_ctim.tv_sec, file.st_ctim.tv_nsec};
}

void recorder::restart_sources() {
  for (auto& source : sources_) {
    source.rows = collector{source.name};
    source.is_written = false;
  }
}

store_result<bool> recorder::try_step(base::moment now) {
  // What it wrote to a removed file would be lost, and one that was copied back lacks rows that seem written.
  if (const bool is_cut = take_cut_mapping(); store_ && (is_cut || stamp_of_file() != left_as_)) {
    store_.reset();
    restart_sources();
  }
  if (!store_) {
    guard_mappings_of_thread();
    auto opened = store::open(inputs_.folder);
    if (!opened)
      return base::failure{opened.fault()};
    store_.emplace(std::move(opened).value());
    if (const auto done = summarize(true); !done)
      return base::failure{done.fault()};
  }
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
    const auto collected = collect(source);
    if (!collected)
      return collected;
    has_more = has_more || collected.value();
  }
  // Without new rows, only a write shows that the trouble is over.
  if (const auto done = summary_.trouble.empty() ? record_profit(now_ms) : write({.cursors = store_->cursors()}); !done)
    return base::failure{done.fault()};
  return has_more;
}

store_result<bool> recorder::collect(followed_source& source) {
  batch rows;
  const bool has_more = orders::on_trading_thread([&] {
    const auto view = source.look();
    const bool is_behind = source.rows.collect(view, store_->cursors(), rows);
    source.is_written = view.is_current && !is_behind;
    return is_behind;
  });
  if (const auto done = rows.cursors.empty() ? stored{} : write(rows); !done)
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
                                       "make room, or lower history.keep_days"}};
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
  if (wanted.is_copy && wanted.after.empty() && wanted.source.empty()) { // for a backup
    page.value().cursors = store_->cursors();
    if (wanted.kind == row_kind::days)
      page.value().points = summary_.points;
  }
  return std::move(page).value();
}

void recorder::add_pending_gaps(const query& wanted, std::int64_t now_ms, batch& page) const {
  for (const auto& source : sources_) {
    const cursor* latest = nullptr;
    for (const auto& written : store_->cursors())
      if (written.kind == wanted.kind && written.source == source.name &&
          (latest == nullptr || written.at_ms > latest->at_ms))
        latest = &written;
    const bool is_late = latest != nullptr && now_ms - latest->at_ms > valuation_every_ms + gap_margin_ms;
    if (wanted.kind == row_kind::days ? !is_late && (source.is_written || &source != &sources_.back())
                                      : source.is_written)
      continue;
    auto missing = gap_between(wanted.kind, source.name, latest != nullptr ? latest->at_ms : 0, now_ms);
    missing.reason = gap_reason::pending;
    missing.first_number = latest != nullptr ? latest->number + 1 : 1;
    missing.last_number = no_end;
    if (wanted.kind == row_kind::days)
      missing.from_ms -= missing.from_ms % day_ms;
    // A node that is behind may yet find a gap anywhere, so another node must not rely on its pages.
    if (concerns(missing, wanted) || (wanted.is_copy && wanted.source == source.name))
      page.gaps.push_back(std::move(missing));
  }
}

std::optional<gap_filler::request> recorder::next_request(const std::vector<std::string>& nodes, base::moment now) {
  return store_ && summary_.trouble.empty() ? filler_.next_request(store_->gaps(), nodes, now.steady) : std::nullopt;
}

void recorder::on_answer(const std::optional<batch>& page, base::moment now) {
  const bool is_untouched = stamp_of_file() == left_as_; // else the next step opens the file anew
  const bool is_usable = page && store_ && is_untouched;
  auto done = is_usable ? write({.fills = page->fills, .orders = page->orders, .days = page->days}) : stored{};
  if (const auto finished = filler_.on_answer(is_usable && done ? &*page : nullptr, now.steady))
    done = store_->replace_gap(finished->asked, finished->remainder);
  if (is_untouched)
    left_as_ = stamp_of_file();
  if (!done)
    fail(done.fault(), now);
}

} // namespace cafnode::history
