#pragma once

#include "control/config/sqlite_file.hpp"

#include <array>

namespace cafnode::history {

/// An SQLite file that other programs may read, remove or replace. One thread at a time.
///
/// SQLite lays a write-ahead log over whatever file has its name. So each log begins with a seal, which ties it to the
/// file as it was then, and a log whose seal does not fit is removed unread.
class shared_file {
public:
  static constexpr std::int64_t checkpoint_bytes = std::int64_t{4} << 20U;
  /// A log grows beyond this only while a reader keeps it from being emptied.
  static constexpr std::int64_t held_log_bytes = std::int64_t{16} << 20U;

  using stamp = std::array<std::int64_t, 4>; // inode, size, and the time of the last write

  /// Makes the file if it is missing.
  [[nodiscard]] static control::store_result<shared_file> open(const std::string& path);

  /// All zero if there is no such file.
  [[nodiscard]] static stamp stamp_of(const std::string& path);

  shared_file(shared_file&&) noexcept = default;
  shared_file& operator=(shared_file&&) = delete;
  ~shared_file();

  [[nodiscard]] control::sqlite_file& sql() noexcept { return file_; }

  [[nodiscard]] const control::sqlite_file& sql() const noexcept { return file_; }

  /// Whether another program has removed, replaced or written the file. It has to be opened anew then.
  [[nodiscard]] bool is_replaced() const { return stamp_of(file_.path()) != stamp_; }

  [[nodiscard]] std::int64_t log_bytes() const;

  /// Moves the log into the file and empties it, as far as readers allow. It waits for none of them.
  [[nodiscard]] control::store_result<control::stored> checkpoint();

  /// Begins a transaction that writes.
  [[nodiscard]] control::store_result<control::stored> begin();

private:
  explicit shared_file(control::sqlite_file file) : file_{std::move(file)}, stamp_{stamp_of(file_.path())} {}

  control::sqlite_file file_;
  stamp stamp_; // only a checkpoint changes the file
};

} // namespace cafnode::history
