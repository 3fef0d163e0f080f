// Preloaded into each process of a soak: adds to the wall clock the seconds that the file $SOAK_CLOCK_FILE holds, as a
// 64-bit number. All processes map that file, so they jump at the same instant. No other clock is changed.
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <unistd.h>

namespace {

const std::int64_t* map_offset() {
  const char* const path = std::getenv("SOAK_CLOCK_FILE");
  const int file = path == nullptr ? -1 : ::open(path, O_RDONLY | O_CLOEXEC);
  void* const mapped = ::mmap(nullptr, sizeof(std::int64_t), PROT_READ, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) // a process with another date than the rest would spoil the run unnoticed
    std::abort();
  ::close(file);
  return static_cast<const std::int64_t*>(mapped);
}

std::int64_t offset_seconds() {
  static const std::int64_t* const mapped = map_offset();
  return __atomic_load_n(mapped, __ATOMIC_RELAXED);
}

int read_clock(clockid_t clock, timespec* now) {
  static const auto real = reinterpret_cast<int (*)(clockid_t, timespec*)>(::dlsym(RTLD_NEXT, "clock_gettime"));
  const int outcome = real(clock, now);
  if (outcome == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
    now->tv_sec += offset_seconds();
  return outcome;
}

} // namespace

extern "C" int clock_gettime(clockid_t clock, timespec* now) noexcept {
  return read_clock(clock, now);
}

extern "C" int gettimeofday(timeval* now, void* /*zone*/) noexcept {
  timespec exact{};
  const int outcome = read_clock(CLOCK_REALTIME, &exact);
  *now = {exact.tv_sec, exact.tv_nsec / 1'000};
  return outcome;
}

extern "C" time_t time(time_t* copy) noexcept {
  timespec exact{};
  read_clock(CLOCK_REALTIME, &exact);
  if (copy != nullptr)
    *copy = exact.tv_sec;
  return exact.tv_sec;
}

/// The kernel's wall clock is not shifted, so a deadline on ours would lie days ahead. The allocator's thread waits so.
/// A condition does not tell its clock, but no monotonic time is as high as a date.
extern "C" int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec* deadline) {
  constexpr time_t date_min = 1'000'000'000;
  if (deadline->tv_sec < date_min)
    return ::pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, deadline);
  const timespec unshifted{deadline->tv_sec - offset_seconds(), deadline->tv_nsec};
  return ::pthread_cond_clockwait(condition, mutex, CLOCK_REALTIME, &unshifted);
}
