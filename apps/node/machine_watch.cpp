#include "apps/node/machine_watch.hpp"

#include "runtime/host/child_processes.hpp"

#include <sys/resource.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <utility>

namespace cafnode::node {

namespace {

std::int64_t us_of(const timeval& time) noexcept {
  return std::int64_t{time.tv_sec} * 1'000'000 + time.tv_usec;
}

std::uint32_t permille(std::uint64_t part, std::uint64_t whole) noexcept {
  return whole == 0 ? 0 : static_cast<std::uint32_t>(part * 1000 / whole);
}

std::optional<std::uint32_t> clock_error_us() {
  ntptimeval kept{};
  const int state = ::ntp_gettime(&kept);
  return state < 0 || state == TIME_ERROR ? std::nullopt : std::optional{static_cast<std::uint32_t>(kept.maxerror)};
}

} // namespace

machine_watch::machine_watch(std::string folder)
    : folder_{std::move(folder)}, may_ask_clock_{host::survives_call_filter([] {
        static_cast<void>(clock_error_us());
      })} {}

cluster::health machine_watch::look() {
  cluster::health how;
  rusage used{};
  ::getrusage(RUSAGE_SELF, &used);
  const auto now = base::clock::now();
  const auto used_us = us_of(used.ru_utime) + us_of(used.ru_stime);
  const auto span_us = std::chrono::duration_cast<std::chrono::microseconds>(now - looked_).count();
  if (looked_ != base::time_point{} && span_us > 0)
    how.cpu_permille = permille(static_cast<std::uint64_t>(used_us - used_us_), static_cast<std::uint64_t>(span_us));
  looked_ = now;
  used_us_ = used_us;
  const auto memory = limits_.memory();
  how.memory_permille = permille(memory.used_bytes, memory.limit_bytes);
  if (may_ask_clock_)
    how.clock_error_us = clock_error_us();

  struct statvfs disk {};

  if (!folder_.empty() && ::statvfs(folder_.c_str(), &disk) == 0)
    how.disk_permille = permille(disk.f_blocks - disk.f_bavail, disk.f_blocks);
  return how;
}

} // namespace cafnode::node
