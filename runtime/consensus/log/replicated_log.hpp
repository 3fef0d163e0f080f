#pragma once

#include "runtime/consensus/log/snapshot.hpp"

namespace cafnode::consensus {

/// Whether this version knows what it means. No other may get into a log.
[[nodiscard]] bool is_understood(const entry& one);

/// One member's copy of the log in memory, and what its committed part adds up to: an entry is applied as it is
/// committed. base <= commit <= last. Pure.
class replicated_log {
public:
  replicated_log() = default;
  explicit replicated_log(const snapshot& from);

  /// The last entry that is not there any more.
  [[nodiscard]] position base() const noexcept { return base_; }

  [[nodiscard]] log_index commit() const noexcept { return commit_; }

  [[nodiscard]] position last() const noexcept { return last_; }

  /// From base to last.
  [[nodiscard]] position position_of(log_index index) const;

  /// After base, up to last.
  [[nodiscard]] const entry& at(log_index index) const;

  [[nodiscard]] bool has(position wanted) const;

  /// The last one that is beyond `limit` neither in index nor in term; base where there is none.
  [[nodiscard]] position last_within(position limit) const;

  /// As many from `first` on as fit into `bytes`; one at least.
  [[nodiscard]] std::vector<entry> batch(log_index first, std::size_t bytes) const;

  /// The roster in force: the last one in the log, committed or not.
  [[nodiscard]] const roster& members() const noexcept;

  [[nodiscard]] const roster& committed_members() const noexcept { return rosters_.front().second; }

  [[nodiscard]] bool is_changing() const noexcept { return rosters_.size() > 1; }

  [[nodiscard]] const value_table& values() const noexcept { return values_; }

  /// The successors of the master, the fittest first, as of the last committed pulse of its term.
  [[nodiscard]] const std::vector<member_id>& ranking() const noexcept { return ranking_; }

  [[nodiscard]] std::size_t uncommitted_bytes() const noexcept { return uncommitted_bytes_; }

  [[nodiscard]] snapshot take_snapshot() const;

  void append(entry next);
  void cut_from(log_index first);
  effect commit_next();

  /// Lets go of the oldest committed entries, until so many bytes of them are left.
  void trim(std::size_t bytes);

private:
  position base_;
  position last_;
  log_index commit_ = 0;
  std::deque<entry> entries_;
  std::vector<std::pair<log_index, roster>> rosters_{1}; // the committed one, and those after it
  std::vector<member_id> ranking_;
  value_table values_;
  std::size_t committed_bytes_ = 0;
  std::size_t uncommitted_bytes_ = 0;
};

} // namespace cafnode::consensus
