#include "runtime/cluster/beats/urgent_thread.hpp"

#include <array>
#include <pthread.h>
#include <sched.h>
#include <sys/mman.h>

namespace cafnode::cluster {

bool run_ahead() noexcept {
  const sched_param wanted{40}; // below 50, where the kernel's own threads begin
  return ::pthread_setschedparam(::pthread_self(), SCHED_FIFO, &wanted) == 0;
}

[[gnu::noinline]] bool keep_in_memory(const void* begin, std::size_t size) noexcept {
  std::array<char, 32'768> stack{};
  return ::mlock(stack.data(), stack.size()) == 0 && ::mlock(begin, size) == 0;
}

} // namespace cafnode::cluster
