#pragma once

#include <cstddef>

namespace cafnode::cluster {

/// Lets the calling thread run ahead of all ordinary ones (SCHED_FIFO, below the kernel's own). False: the host does
/// not allow it.
bool run_ahead() noexcept;

/// Keeps these bytes, and the stack that the calling thread will use, from being paged out. False: the host does not
/// allow it. Not all of the process: its ledgers may be larger than a host lets anybody lock.
bool keep_in_memory(const void* begin, std::size_t size) noexcept;

} // namespace cafnode::cluster
