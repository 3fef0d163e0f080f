#pragma once

#include "control/config/sqlite_file.hpp"
#include "history/batch.hpp"

namespace cafnode::history {

using control::store_fault;
using control::store_result;
using control::stored;

/// Below the state folder.
inline constexpr std::string_view folder_name = "history";

/// The history's SQLite file. A call that fails has changed nothing. One thread at a time.
class store {
public:
  /// A page ends after so many rows were looked at, even if none was wanted. So no query holds up the writing.
  static constexpr std::size_t scanned_rows_max = 20'000;
  static constexpr std::int64_t expired_rows_max = 2'000; // of one table in one call

  /// Makes the folder and the file if they are missing.
  [[nodiscard]] static store_result<store> open(const std::string& folder);

  /// A row replaces the one of the same trade, order or day. A day that has a later valuation stays.
  [[nodiscard]] store_result<stored> write(const batch& rows);

  /// Nothing happens if that gap has changed meanwhile.
  [[nodiscard]] store_result<stored> replace_gap(const gap& known, const std::optional<gap>& remainder);

  /// Deletes some rows from before that time, and notes them as a gap. True: call it again.
  [[nodiscard]] store_result<bool> expire(std::int64_t before_ms);

  /// The rows that `expire` would delete in all.
  [[nodiscard]] store_result<std::int64_t> count_before(std::int64_t before_ms) const;

  /// With the stored gaps that concern the query.
  [[nodiscard]] store_result<batch> read(const query& wanted) const;

  /// Only the latest day's are kept.
  [[nodiscard]] store_result<std::vector<profit_point>> points() const;

  /// Of the oldest fill; 0: there is none.
  [[nodiscard]] store_result<std::int64_t> first_number(std::string_view source) const;

  /// Room inside the file that deleted rows have left.
  [[nodiscard]] store_result<std::int64_t> unused_bytes() const;

  [[nodiscard]] const std::vector<gap>& gaps() const noexcept { return gaps_; }

  [[nodiscard]] const std::vector<cursor>& cursors() const noexcept { return cursors_; }

private:
  explicit store(control::sqlite_file file) : file_{std::move(file)} {}

  /// Runs `change` in a transaction. It is given the gaps, which are stored with it.
  template<class Change>
  [[nodiscard]] store_result<stored> transact(const Change& change);

  control::sqlite_file file_;
  std::vector<gap> gaps_; // as in the file, like `cursors_`
  std::vector<cursor> cursors_;
};

/// Null: nothing of that feed was written yet.
[[nodiscard]] const cursor* find_cursor(const std::vector<cursor>& cursors, row_kind kind, std::string_view source,
                                        std::string_view ledger = {});

} // namespace cafnode::history
