#pragma once

#include "runtime/base/result.hpp"

#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>

namespace cafnode::history {

/// Decides which rows the history may delete. It deletes only under a `keep_days` that is *accepted*: the value would
/// have deleted nothing when it came into force, or it keeps more than the accepted value before it, or a person has
/// forced it. The accepted value is stored beside the history's file. Any thread; calls may wait for the disk.
class retention {
public:
  /// The fault says why the rows cannot be counted.
  using row_count = base::result<std::int64_t, std::string>;
  using row_counter = std::function<row_count(std::int64_t before_ms)>;

  struct decision {
    std::int64_t expired_before_ms = 0; // 0: nothing is deleted
    std::int64_t rows_held = 0;         // what `keep_days` would delete if it were accepted
    std::uint32_t keep_days = 0;
  };

  /// `folder` is the history's. A `keep_days` of 0 keeps all rows.
  retention(std::string folder, std::uint32_t keep_days);

  /// The configuration in force has this value now.
  void use(std::uint32_t keep_days, bool is_forced);

  /// The rows that this value would delete without being accepted.
  [[nodiscard]] row_count rows_at_stake(std::uint32_t keep_days, std::int64_t now_ms, const row_counter& count) const;

  /// A row has expired only if it is too old by both times, so no single wrong clock deletes it.
  [[nodiscard]] decision decide(std::int64_t confirmed_ms, std::int64_t host_ms, const row_counter& count);

private:
  struct counted_rows {
    std::int64_t before_ms = 0;
    std::int64_t rows = 0;
  };

  [[nodiscard]] bool is_accepted(std::uint32_t keep_days) const noexcept;
  void store_accepted();

  const std::string folder_;
  mutable std::mutex mutex_; // of all below
  std::uint32_t keep_days_;
  std::uint32_t accepted_days_;
  std::uint32_t stored_days_;
  std::optional<counted_rows> held_; // so that a large file is not counted again and again
};

/// "history.keep_days=3 would delete 12 rows of the history for good"
[[nodiscard]] std::string deletion_text(std::uint32_t keep_days, std::int64_t rows);

} // namespace cafnode::history
