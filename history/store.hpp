#pragma once

#include "history/gaps.hpp"
#include "history/shared_file.hpp"

namespace cafnode::history {

using control::store_fault;
using control::store_result;
using control::stored;

/// Below the state folder.
inline constexpr std::string_view folder_name = "history";

inline constexpr std::string_view file_name = "history.sqlite";

/// A share of a position, or what the rows of that share add up to. See orders::share_holder.
struct share_row {
  static constexpr std::string_view table = "sums";

  std::string source{};
  std::string pool{};
  std::string key{};
  std::string instrument{};
  std::string size{};

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("source", row.source);
    visit("pool", row.pool);
    visit("key", row.key);
    visit("instrument", row.instrument);
    visit("size", row.size);
  }
};

/// The history's SQLite file. A call that fails has changed nothing. One thread at a time.
class store {
public:
  /// A page ends after so many rows were looked at, even if none was wanted. So no query holds up the writing.
  static constexpr std::size_t scanned_rows_max = 20'000;
  static constexpr std::int64_t expired_rows_max = 2'000; // of one table in one call

  /// Fills today's tables from those of an earlier format, within the transaction that has added them.
  using converter = store_result<stored> (*)(control::sqlite_file& file);

  /// Makes the folder and the file if they are missing. Without `convert`, a file of an earlier format is refused.
  [[nodiscard]] static store_result<store> open(const std::string& folder, converter convert = nullptr);

  /// A row replaces the one of the same trade, order or day. A known change stays, and so does a day that has a later
  /// valuation.
  [[nodiscard]] store_result<stored> write(const batch& rows);

  /// Writes the source's carried rows anew, so that its rows add up to these shares. Call it when all rows that the
  /// source remembers are written.
  [[nodiscard]] store_result<stored> carry(std::string_view source, const std::vector<share_row>& shares,
                                           std::int64_t now_ms);

  /// Deletes some rows from before that time, and notes them as a gap. True: call it again.
  [[nodiscard]] store_result<bool> expire(std::int64_t before_ms);

  /// The rows that `expire` would delete in all.
  [[nodiscard]] store_result<std::int64_t> count_before(std::int64_t before_ms) const;

  /// With the gaps that concern the query, up to the end of the last whole span.
  [[nodiscard]] store_result<batch> read(const query& wanted) const;

  /// Only the latest day's are kept.
  [[nodiscard]] store_result<std::vector<profit_point>> points() const;

  /// Of the oldest fill; 0: there is none.
  [[nodiscard]] store_result<std::int64_t> first_number(std::string_view source) const;

  /// Room inside the file that deleted rows have left.
  [[nodiscard]] store_result<std::int64_t> unused_bytes() const;

  [[nodiscard]] const coverage& covered() const noexcept { return covered_; }

  /// It rises when a fill or a change leaves the file. The carried rows may be wrong then.
  [[nodiscard]] std::uint64_t removals() const noexcept { return removals_; }

  [[nodiscard]] shared_file& file() noexcept { return *shared_; }

  [[nodiscard]] const std::vector<cursor>& cursors() const noexcept { return cursors_; }

private:
  explicit store(shared_file file) : shared_{std::make_unique<shared_file>(std::move(file))}, file_{shared_->sql()} {}

  /// Runs `change` in a transaction. It is given the coverage, which is stored with it.
  template<class Change>
  [[nodiscard]] store_result<stored> transact(const Change& change);

  std::unique_ptr<shared_file> shared_;
  control::sqlite_file& file_;
  coverage covered_; // as in the file, like `cursors_`
  std::vector<cursor> cursors_;
  std::uint64_t removals_ = 0;
};

/// Null: nothing of that feed was written yet.
[[nodiscard]] const cursor* find_cursor(const std::vector<cursor>& cursors, row_kind kind, std::string_view source,
                                        std::string_view ledger = {});

} // namespace cafnode::history
