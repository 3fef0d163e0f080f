// Preloaded into a node that runs under callgrind, for `caf-bench counts`. It has callgrind write a profile where a
// span begins and where it ends: from the return of a read to the call of the write that follows from it.
#include <array>
#include <atomic>
#include <bit>
#include <cstdio>
#include <ctime>
#include <dlfcn.h>
#include <string_view>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <valgrind/callgrind.h>

namespace {

enum class span : std::uint8_t { none, place, answer, heartbeat };

// callgrind runs one thread at a time.
span open_span = span::none;
int strategy_socket = -1;
int exchange_socket = -1;
unsigned long allocations = 0;
unsigned long clock_reads = 0;
unsigned long active_threads = 0; // a bit for each
std::atomic<unsigned> threads_seen = 0;
[[gnu::tls_model("initial-exec")]] thread_local unsigned long own_bit = 0;

void note_thread() {
  if (own_bit == 0)
    own_bit = 1UL << (threads_seen++ % 64);
  active_threads |= own_bit;
}

void note_allocation() {
  ++allocations;
  note_thread();
}

/// The function of the node's own allocator, so that its instructions are the ones counted.
template<class Function>
Function* allocator_function(const char* name) {
  return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

/// The label has what callgrind does not count. Formatting it is not counted.
void dump(const char* name) {
  CALLGRIND_TOGGLE_COLLECT;
  std::array<char, 64> label{};
  std::snprintf(label.data(), label.size(), "%s %lu %lu %d", name, allocations, clock_reads,
                std::popcount(active_threads | own_bit) - 1);
  CALLGRIND_DUMP_STATS_AT(label.data());
  allocations = clock_reads = 0;
  active_threads = own_bit;
  CALLGRIND_TOGGLE_COLLECT;
}

bool has_text(const iovec* parts, std::size_t count, std::size_t bytes, std::string_view text) {
  for (std::size_t each = 0; each < count && bytes != 0; ++each) {
    const std::string_view part{static_cast<const char*>(parts[each].iov_base), std::min(parts[each].iov_len, bytes)};
    if (part.find(text) != std::string_view::npos)
      return true;
    bytes -= part.size();
  }
  return false;
}

void after_read(int socket, const iovec* parts, std::size_t count, ssize_t bytes) {
  note_thread();
  if (bytes <= 0 || open_span != span::none)
    return;
  CALLGRIND_TOGGLE_COLLECT;
  const auto has = [&](std::string_view text) { return has_text(parts, count, static_cast<std::size_t>(bytes), text); };
  const auto begun = has("order.place")    ? span::place
                     : has("order_state")  ? span::answer
                     : has("test_request") ? span::heartbeat
                                           : span::none;
  CALLGRIND_TOGGLE_COLLECT;
  if (begun == span::none)
    return;
  (begun == span::place ? strategy_socket : exchange_socket) = socket;
  if (exchange_socket < 0) // the first order only shows which sockets are meant
    return;
  CALLGRIND_START_INSTRUMENTATION;
  open_span = begun;
  dump("between");
}

void before_write(int socket, const iovec* parts, std::size_t count) {
  note_thread();
  if (open_span == span::none || socket != (open_span == span::answer ? strategy_socket : exchange_socket))
    return;
  CALLGRIND_TOGGLE_COLLECT;
  const bool is_end = open_span != span::answer || has_text(parts, count, SIZE_MAX, "\"result\":");
  CALLGRIND_TOGGLE_COLLECT;
  if (!is_end)
    return;
  dump(open_span == span::place ? "place" : open_span == span::answer ? "answer" : "heartbeat");
  open_span = span::none;
}

} // namespace

/// jemalloc's does not call `malloc`.
void* operator new(std::size_t bytes) { // NOLINT(misc-new-delete-overloads): the allocator's `delete` stays
  static auto* const own_new = allocator_function<void*(std::size_t)>("_Znwm");
  note_allocation();
  return own_new(bytes);
}

void* operator new[](std::size_t bytes) { // NOLINT(misc-new-delete-overloads): as above
  return operator new(bytes);
}

extern "C" {

void* malloc(std::size_t bytes) noexcept {
  static auto* const own_malloc = allocator_function<void*(std::size_t)>("malloc");
  note_allocation();
  return own_malloc(bytes);
}

void* calloc(std::size_t count, std::size_t bytes) noexcept {
  static auto* const own_calloc = allocator_function<void*(std::size_t, std::size_t)>("calloc");
  note_allocation();
  return own_calloc(count, bytes);
}

void* realloc(void* old, std::size_t bytes) noexcept {
  static auto* const own_realloc = allocator_function<void*(void*, std::size_t)>("realloc");
  note_allocation();
  return own_realloc(old, bytes);
}

/// Under valgrind each is a system call, which it is not otherwise.
int clock_gettime(clockid_t clock, timespec* now) noexcept {
  ++clock_reads;
  return static_cast<int>(::syscall(SYS_clock_gettime, clock, now));
}

ssize_t recv(int socket, void* into, std::size_t room, int flags) {
  const auto bytes = ::syscall(SYS_recvfrom, socket, into, room, flags, nullptr, nullptr);
  const iovec part{into, room};
  after_read(socket, &part, 1, bytes);
  return bytes;
}

ssize_t recvmsg(int socket, msghdr* message, int flags) {
  const auto bytes = ::syscall(SYS_recvmsg, socket, message, flags);
  after_read(socket, message->msg_iov, message->msg_iovlen, bytes);
  return bytes;
}

ssize_t send(int socket, const void* from, std::size_t bytes, int flags) {
  const iovec part{const_cast<void*>(from), bytes};
  before_write(socket, &part, 1);
  return ::syscall(SYS_sendto, socket, from, bytes, flags, nullptr, 0);
}

ssize_t sendmsg(int socket, const msghdr* message, int flags) {
  before_write(socket, message->msg_iov, message->msg_iovlen);
  return ::syscall(SYS_sendmsg, socket, message, flags);
}
}
