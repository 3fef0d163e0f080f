#include "bench/processor.hpp"

#include <algorithm>
#include <pthread.h>
#include <sched.h>
#include <thread>
#include <vector>

namespace cafnode::bench {

void stay_on_processor(unsigned index) {
  cpu_set_t only;
  CPU_ZERO(&only);
  CPU_SET(index % std::max(1U, std::thread::hardware_concurrency()), &only);
  ::pthread_setaffinity_np(::pthread_self(), sizeof only, &only);
}

void keep_busy(std::size_t threads, std::chrono::seconds lasts) {
  std::vector<std::jthread> busy;
  while (busy.size() < threads)
    busy.emplace_back([](const std::stop_token& end) {
      while (!end.stop_requested())
        continue;
    });
  std::this_thread::sleep_for(lasts);
}

} // namespace cafnode::bench
