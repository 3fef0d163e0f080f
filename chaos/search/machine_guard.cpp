#include "chaos/search/machine_guard.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <dlfcn.h>
#include <execinfo.h>
#include <netdb.h>
#include <pthread.h>
#include <string_view>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

thread_local int guards = 0;

/// Where the machine may be asked all the same: looked at, and without an effect on what a life does.
constexpr std::array<std::string_view, 1> audited{
    "_ZN3caf6loggerC", // the time of its making, for log lines that nobody writes
};

bool is_audited() {
  std::array<void*, 12> frames{};
  const auto depth = ::backtrace(frames.data(), static_cast<int>(frames.size()));
  return std::any_of(frames.begin(), frames.begin() + depth, [](void* frame) {
    Dl_info found{};
    return ::dladdr(frame, &found) != 0 && found.dli_sname != nullptr &&
           std::ranges::any_of(
               audited, [&](std::string_view name) { return std::string_view{found.dli_sname}.starts_with(name); });
  });
}

void must_not(const char* name) {
  if (guards == 0 || is_audited())
    return;
  guards = 0; // what follows may ask, too
  std::fprintf(stderr, "caf-chaos: a simulation run called %s: it is not the same the next time\n", name);
  std::abort();
}

template<class Function>
Function* next_of(const char* name) {
  return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

} // namespace

machine_guard::machine_guard() noexcept {
  ++guards;
}

machine_guard::~machine_guard() {
  --guards;
}

} // namespace cafnode::chaos

// The program's own definitions stand before those of the libraries, for all that is linked.
extern "C" {

int clock_gettime(clockid_t which, timespec* into) noexcept {
  cafnode::chaos::must_not("clock_gettime");
  // The library's needs no system call. One for each reading of the clock would be in every figure of caf-bench.
  static auto* const next = cafnode::chaos::next_of<decltype(clock_gettime)>("clock_gettime");
  return next(which, into);
}

int gettimeofday(timeval* into, void*) noexcept {
  cafnode::chaos::must_not("gettimeofday");
  return static_cast<int>(::syscall(SYS_gettimeofday, into, nullptr));
}

time_t time(time_t* into) noexcept {
  cafnode::chaos::must_not("time");
  timespec now{};
  ::syscall(SYS_clock_gettime, CLOCK_REALTIME, &now);
  if (into != nullptr)
    *into = now.tv_sec;
  return now.tv_sec;
}

ssize_t getrandom(void* into, size_t length, unsigned flags) {
  cafnode::chaos::must_not("getrandom");
  return ::syscall(SYS_getrandom, into, length, flags);
}

int pthread_create(pthread_t* thread, const pthread_attr_t* how, void* (*run)(void*), void* with) noexcept {
  cafnode::chaos::must_not("pthread_create");
  static auto* const next = cafnode::chaos::next_of<decltype(pthread_create)>("pthread_create");
  return next(thread, how, run, with);
}

int getaddrinfo(const char* node, const char* service, const addrinfo* hints, addrinfo** into) {
  cafnode::chaos::must_not("getaddrinfo");
  static auto* const next = cafnode::chaos::next_of<decltype(getaddrinfo)>("getaddrinfo");
  return next(node, service, hints, into);
}

int connect(int socket, const sockaddr* where, socklen_t length) {
  cafnode::chaos::must_not("connect");
  static auto* const next = cafnode::chaos::next_of<decltype(connect)>("connect");
  return next(socket, where, length);
}
}
