#pragma once

#include "actors/orders/ledger_archive.hpp"
#include "runtime/consensus/log/value_table.hpp"
#include "runtime/store/backup_file.hpp"

namespace cafnode::ctl {

struct history_counts {
  std::size_t fills = 0;
  std::size_t orders = 0;
  std::size_t days = 0;
  bool is_whole = false;
};

/// A backup that was read and checked.
struct backup_state {
  store::backup_header header;
  std::vector<consensus::shared_value> log_values;
  std::unique_ptr<orders::ledger_archive> orders = std::make_unique<orders::ledger_archive>();
  history_counts history{};
  std::string path{}; // the history may not fit into memory, so a restore reads it from there
};

/// Reads the file at `path`, which faults call `name`.
[[nodiscard]] store::result<backup_state> load_backup(const std::string& path, const std::string& name);

/// Whose state folder is made from a backup.
struct restore_target {
  std::string folder;
  std::string node;
  std::string region;
  bool has_log = false;
  bool has_orders = false;
  bool has_history = false;
  bool is_halted = true; // all trading is, from the node's first moment on
  bool has_config = false;
};

/// Why nothing may be restored there; none: it may. Only with `beside_others` may the folder hold anything, and then no
/// order journal.
[[nodiscard]] std::optional<store::fault> why_occupied(const std::string& folder, bool beside_others);

/// Writes the journals, the configuration and the history into the folder, which is made if it is missing, and gives
/// them its owner. After a fault nothing of them is left.
[[nodiscard]] std::optional<store::fault> restore_state(backup_state saved, const restore_target& target,
                                                        std::int64_t now_ms);

} // namespace cafnode::ctl
