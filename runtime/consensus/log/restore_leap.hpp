#pragma once

#include "runtime/consensus/log/queue_key.hpp"

namespace cafnode::consensus {

/// A log that is restored from a backup goes on at least so many revisions later: beyond any recovery since the backup.
/// This is how the readers of a queue tell a restore from a recovery.
inline constexpr std::uint64_t restore_leap = 10 * revision_leap;

} // namespace cafnode::consensus
