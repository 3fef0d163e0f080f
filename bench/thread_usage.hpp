#pragma once

#include <string>
#include <sys/types.h>
#include <vector>

namespace cafnode::bench {

/// What a thread has used since its start.
struct thread_usage {
  std::string name;
  double seconds = 0;
  double wake_ups = 0;
};

/// Reads /proc. A thread that ends meanwhile is left out.
[[nodiscard]] std::vector<thread_usage> read_thread_usage(pid_t process);

} // namespace cafnode::bench
