#pragma once
#include <chrono>
#include <cstddef>

namespace cafnode::bench {

/// Ties the calling thread, and the threads it makes from here on, to one processor, counted from 0 and wrapped round.
/// A wake-up costs several times as much across processors as within one; without this the luck of the scheduler
/// decides which contestant pays for it.
void stay_on_processor(unsigned index);

/// Gives the calling thread all its processors back, so that the next case and its programs are not tied to one.
void leave_processor();

/// Raises the limit on open files as far as allowed.
void raise_file_limit();

/// Waits so long, while so many threads spin.
void keep_busy(std::size_t threads, std::chrono::seconds lasts);

} // namespace cafnode::bench
