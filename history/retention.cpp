#include "history/retention.hpp"

#include "history/rows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

namespace cafnode::history {

namespace {

std::string accepted_days_path(const std::string& folder) {
  return folder + "/keep_days";
}

/// A file that is missing or torn accepts nothing. A torn number has lost its line end.
std::uint32_t read_accepted_days(const std::string& folder) {
  std::ifstream file{accepted_days_path(folder)};
  std::uint32_t days = 0;
  return file >> days && file.get() == '\n' ? days : 0;
}

std::int64_t first_kept_ms(std::uint32_t keep_days, std::int64_t now_ms) {
  return std::max<std::int64_t>(0, now_ms / day_ms - keep_days) * day_ms;
}

} // namespace

retention::retention(std::string folder, std::uint32_t keep_days)
    : folder_{std::move(folder)},
      keep_days_{keep_days},
      accepted_days_{read_accepted_days(folder_)},
      stored_days_{accepted_days_} {}

bool retention::is_accepted(std::uint32_t keep_days) const noexcept {
  return keep_days == 0 || (accepted_days_ != 0 && keep_days >= accepted_days_);
}

/// After a failure the next decision tries again.
void retention::store_accepted() {
  if (stored_days_ == accepted_days_)
    return;
  std::ofstream file{accepted_days_path(folder_)};
  if (file << accepted_days_ << '\n' << std::flush)
    stored_days_ = accepted_days_;
}

void retention::use(std::uint32_t keep_days, bool is_forced) {
  const std::lock_guard guard{mutex_};
  keep_days_ = keep_days;
  held_.reset();
  if (is_forced || is_accepted(keep_days))
    accepted_days_ = keep_days;
  store_accepted();
}

retention::row_count retention::rows_at_stake(std::uint32_t keep_days, std::int64_t now_ms,
                                              const row_counter& count) const {
  if (const std::lock_guard guard{mutex_}; is_accepted(keep_days))
    return std::int64_t{0};
  return count(first_kept_ms(keep_days, now_ms));
}

retention::decision retention::decide(std::int64_t confirmed_ms, std::int64_t host_ms, const row_counter& count) {
  const std::lock_guard guard{mutex_};
  if (!is_accepted(keep_days_)) {
    if (const auto before_ms = first_kept_ms(keep_days_, confirmed_ms); !held_ || held_->before_ms != before_ms) {
      const auto rows = count(before_ms);
      if (!rows) // the history's own trouble tells of such a file
        return {};
      held_ = counted_rows{before_ms, rows.value()};
    }
    if (held_->rows != 0)
      return {.rows_held = held_->rows, .keep_days = keep_days_};
  }
  accepted_days_ = keep_days_;
  store_accepted();
  return {.expired_before_ms = keep_days_ == 0 ? 0 : first_kept_ms(keep_days_, std::min(confirmed_ms, host_ms)),
          .keep_days = keep_days_};
}

std::string deletion_text(std::uint32_t keep_days, std::int64_t rows) {
  return fmt::format("history.keep_days={} would delete {} row{} of the history for good", keep_days, rows,
                     rows == 1 ? "" : "s");
}

} // namespace cafnode::history
