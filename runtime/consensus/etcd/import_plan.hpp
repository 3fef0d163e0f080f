#pragma once

#include "runtime/consensus/etcd/log_import.hpp"
#include "runtime/consensus/etcd/log_mirror.hpp"

namespace cafnode::consensus::etcd {

// Which log an import writes. Each takes what it needs of the mirror at once.

/// A recovery goes on so many epochs later: beyond those that etcd may have lost.
inline constexpr term_number epoch_leap = 1'000;

/// An empty one, unless the prefix has anything.
[[nodiscard]] log_import::chooser new_log(log_name name);

/// Whether etcd has this backup's log already, or a later one.
[[nodiscard]] bool supersedes(const head& found, const log_content& backup);

/// That of a backup, unless the prefix has another log or a later one.
[[nodiscard]] log_import::chooser restored_log(log_content backup);

/// The mirror's copy if etcd has lost or damaged its own, else etcd's; with a leap of revisions.
[[nodiscard]] log_import::chooser recovered_log(const log_mirror& mirror, member_id by);

} // namespace cafnode::consensus::etcd
