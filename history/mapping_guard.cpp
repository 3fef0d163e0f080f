#include "history/mapping_guard.hpp"

#include <csignal>
#include <cstdint>
#include <mutex>
#include <sys/mman.h>
#include <unistd.h>

namespace cafnode::history {

namespace {

thread_local volatile std::sig_atomic_t is_guarded = 0;
thread_local volatile std::sig_atomic_t has_cut_mapping = 0;

struct sigaction earlier_action {};

std::size_t page_size = 0;

bool replace_page_at(void* address) {
  auto* page = static_cast<char*>(address) - reinterpret_cast<std::uintptr_t>(address) % page_size;
  return ::mmap(page, page_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) == page;
}

void on_bus_error(int number, siginfo_t* fault, void* /*context*/) {
  if (is_guarded != 0 && fault->si_code == BUS_ADRERR && replace_page_at(fault->si_addr)) {
    has_cut_mapping = 1;
    return;
  }
  ::sigaction(number, &earlier_action, nullptr);
  ::raise(number);
}

} // namespace

void guard_mappings_of_thread() {
  static std::once_flag installed;
  std::call_once(installed, [] {
    page_size = static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
    struct sigaction action {};
    action.sa_sigaction = on_bus_error;
    action.sa_flags = SA_SIGINFO;
    ::sigaction(SIGBUS, &action, &earlier_action);
  });
  is_guarded = 1;
}

bool take_cut_mapping() noexcept {
  const bool was_cut = has_cut_mapping != 0;
  has_cut_mapping = 0;
  return was_cut;
}

} // namespace cafnode::history
