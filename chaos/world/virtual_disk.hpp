#pragma once

#include "runtime/base/result.hpp"
#include "runtime/base/rng.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Done, and nothing more to say.
struct disk_done {};

/// What a disk gives, or the `errno` that the system would have: EIO, ENOSPC, ENOENT, EBADF.
template<class Value>
using disk_result = base::result<Value, int>;

/// One folder on a computer's disk, in memory. What was written is read again at once, and is there after a loss of
/// power once it was synced: a file by `sync`, a name by `sync_names`. What was not may be there, in part, or not.
///
/// A file that is open keeps its content when its name goes, as on any POSIX system. One thread.
class virtual_disk {
public:
  static constexpr std::uint64_t bytes_max = std::uint64_t{256} << 20U; // of one file

  using file_id = std::uint64_t; // of one that is open

  // -- names ----------------------------------------------------------------------------------------------------------

  [[nodiscard]] std::vector<std::string> list() const;

  [[nodiscard]] bool has(std::string_view name) const { return names_.contains(name); }

  disk_result<disk_done> rename(std::string_view from, std::string_view to);
  disk_result<disk_done> remove(std::string_view name);
  disk_result<disk_done> sync_names();

  // -- files ----------------------------------------------------------------------------------------------------------

  /// Opens the file of that name, which is made, empty, when it is not there and `makes`.
  disk_result<file_id> open(std::string_view name, bool makes);

  void close(file_id which) { open_.erase(which); }

  /// How much was read: less than asked for only at the end.
  disk_result<std::size_t> read(file_id which, std::uint64_t at, std::span<char> into) const;

  /// All of it, or an error and nothing. Between the end of a file and `at` it is zeros.
  disk_result<disk_done> write(file_id which, std::uint64_t at, std::string_view bytes);
  disk_result<disk_done> truncate(file_id which, std::uint64_t size);
  disk_result<disk_done> sync(file_id which);
  [[nodiscard]] disk_result<std::uint64_t> size(file_id which) const;

  // -- what befalls it ------------------------------------------------------------------------------------------------

  /// From now on what changes something fails with this errno; 0: no more. A full disk (ENOSPC) still takes what needs
  /// no more room.
  void fail_writes(int error) noexcept { write_error_ = error; }

  /// The next sync of a file fails, once, with this errno. What it was to write is still read, but will never be on the
  /// disk, whatever later syncs say: so does Linux.
  void fail_next_sync(int error) noexcept { sync_error_ = error; }

  /// The process that used it is gone: all that it had open is closed, and it changes nothing any more.
  void let_go() {
    open_.clear();
    ++user_;
  }

  /// Has these files from now on, by name, and no others. Nobody uses it.
  void replace_all(const std::map<std::string, std::string>& contents);

  /// How much memory what is on it takes.
  [[nodiscard]] std::size_t bytes() const noexcept;

  /// The number of the process that uses it.
  [[nodiscard]] std::uint64_t user() const noexcept { return user_; }

  /// The same, and the power went: of what was not synced only the beginning is there, its last write maybe in part. Or
  /// it `scatters`: some of its sectors are there, whenever they were written.
  void lose_power(base::rng& chance, bool scatters = false);

private:
  struct change {
    std::uint64_t at = 0;
    std::string bytes;
    bool truncates = false; // to `at`
  };

  struct file {
    std::string content;
    std::string synced;
    std::vector<change> unsynced; // since then, in order
  };

  using name_table = std::map<std::string, std::shared_ptr<file>, std::less<>>;

  static void apply(std::string& content, const change& what);
  static void forget_unsynced(file& one, base::rng& chance);
  static void scatter_unsynced(file& one, base::rng& chance);
  [[nodiscard]] file* find(file_id id) const;
  disk_result<disk_done> change_file(file_id id, change what);
  disk_result<disk_done> changed_names(name_table before);

  name_table names_;
  std::vector<name_table> unsynced_names_; // how the names were since they were synced, oldest first
  std::map<file_id, std::shared_ptr<file>> open_;
  file_id last_id_ = 0;
  std::uint64_t user_ = 0;
  int write_error_ = 0;
  int sync_error_ = 0;
};

} // namespace cafnode::chaos
