#include "bench/processor.hpp"

#include "bench/contest.hpp"

#include <pthread.h>
#include <sched.h>
#include <sys/resource.h>
#include <thread>
#include <vector>

namespace cafnode::bench {

namespace {

/// As they were before any thread was tied to one.
const cpu_set_t& allowed_processors() {
  static const cpu_set_t allowed = [] {
    cpu_set_t found{};
    ::sched_getaffinity(0, sizeof found, &found);
    return found;
  }();
  return allowed;
}

} // namespace

void stay_on_processor(unsigned index) {
  std::vector<std::size_t> allowed;
  for (std::size_t each = 0; each < CPU_SETSIZE; ++each)
    if (CPU_ISSET(each, &allowed_processors()))
      allowed.push_back(each);
  if (allowed.empty())
    return;
  cpu_set_t only;
  CPU_ZERO(&only);
  CPU_SET(allowed[index % allowed.size()], &only);
  ::pthread_setaffinity_np(::pthread_self(), sizeof only, &only);
}

void leave_processor() {
  ::pthread_setaffinity_np(::pthread_self(), sizeof(cpu_set_t), &allowed_processors());
}

void raise_file_limit() {
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = limit.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

void keep_busy(std::size_t threads, std::chrono::seconds lasts) {
  std::vector<std::jthread> busy;
  while (busy.size() < threads)
    busy.emplace_back([](const std::stop_token& end) {
      while (!end.stop_requested())
        continue;
    });
  for (std::chrono::seconds passed{0}; passed < lasts; ++passed) {
    progress("seconds", static_cast<std::size_t>(passed.count()), static_cast<std::size_t>(lasts.count()));
    std::this_thread::sleep_for(std::chrono::seconds{1});
  }
}

} // namespace cafnode::bench
