#include "bench/thread_usage.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>

namespace cafnode::bench {

std::vector<thread_usage> read_thread_usage(pid_t process) {
  std::vector<thread_usage> threads;
  for (const auto& folder : std::filesystem::directory_iterator{fmt::format("/proc/{}/task", process)}) {
    thread_usage used;
    double used_ns = 0;
    std::ifstream status{folder.path() / "status"};
    for (std::string word; status >> word && word != "voluntary_ctxt_switches:";)
      continue;
    if (status >> used.wake_ups && std::ifstream{folder.path() / "comm"} >> used.name &&
        std::ifstream{folder.path() / "schedstat"} >> used_ns) {
      used.seconds = used_ns / 1e9;
      threads.push_back(std::move(used));
    }
  }
  return threads;
}

} // namespace cafnode::bench
