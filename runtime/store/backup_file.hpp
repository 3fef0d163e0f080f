#pragma once

#include "runtime/store/fault.hpp"

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::store {

// A backup is one file: 16 bytes of magic, the format's version, and frames. The first frame is the header and the last
// one says how many came before it. Each has a CRC-32C that also covers the sum of the frame before it.

inline constexpr std::uint32_t backup_format = 2;

struct backup_member {
  std::string node;
  std::string region;
};

/// Where the cluster's log stood.
struct backup_log {
  std::string cluster;
  std::int64_t founded_ms = 0; // these three name the log
  std::uint64_t id = 0;
  std::uint64_t recoveries = 0;
  std::uint64_t epoch = 0;
  std::uint64_t revision = 0;
  bool is_current = false; // a master confirmed that nothing acknowledged before the backup is missing
  std::vector<backup_member> members{};
};

struct backup_header {
  std::string node;
  std::string region;
  std::string version;             // of the program
  std::int64_t taken_ms = 0;       // Unix time
  bool has_orders = false;         // false: the node had no state folder
  std::optional<backup_log> log{}; // none: the node was in no cluster
  bool has_history = false;        // the file's format says so

  [[nodiscard]] std::uint32_t format() const noexcept { return has_history ? backup_format : 1; }
};

/// Append, never renumber.
enum class backup_frame : std::uint8_t {
  header = 0,
  log_value = 1,   // a consensus::value
  orders_item = 2, // an item of the snapshot of the node's order journal
  end = 3,
  history_rows = 4, // a history::batch; in format 2
};

/// Makes the bytes of a backup, front to back.
class backup_writer {
public:
  explicit backup_writer(const backup_header& header);

  /// `item` has 1 MiB at most.
  void add(backup_frame kind, std::string_view item);
  void finish();

  /// How many bytes `take` would give.
  [[nodiscard]] std::size_t size() const noexcept { return bytes_.size(); }

  /// The bytes since the last call.
  [[nodiscard]] std::string take();

private:
  std::string bytes_;
  std::uint64_t frames_ = 0;
  std::uint32_t sum_ = 0;
};

using backup_taker = std::function<void(backup_frame kind, std::string_view item)>;

/// Reads and checks a whole backup, and gives each item to `take`. The fault, which may come after some items, calls
/// the file `name` and says whether it is no backup, cut short, damaged or of a newer format.
[[nodiscard]] result<backup_header> read_backup(std::istream& from, const std::string& name, const backup_taker& take);

} // namespace cafnode::store
