#include "runtime/cluster/beats/master_watch.hpp"

#include <cafnode/heartbeat.h>

#include <csignal>
#include <cstdio>
#include <stdexcept>
#include <type_traits>

struct cafnode_heartbeat : cafnode::cluster::master_watch {
  using master_watch::master_watch;
};

namespace {

thread_local std::array<char, 256> last_error{};

template<class Value>
Value* given(Value* pointer) {
  if (pointer == nullptr)
    throw std::invalid_argument{"an argument is NULL"};
  return pointer;
}

/// Threads that begin meanwhile take no signal from the program around this library.
class signals_held {
public:
  signals_held() noexcept {
    sigset_t all;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, &before_);
  }

  ~signals_held() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

private:
  sigset_t before_{};
};

/// What `call` gives, 0 where that is nothing; -1: it threw.
template<class Call>
int at_border(Call call) noexcept {
  try {
    if constexpr (std::is_void_v<decltype(call())>)
      return call(), 0;
    else
      return static_cast<int>(call());
  } catch (const std::exception& problem) {
    std::snprintf(last_error.data(), last_error.size(), "%s", problem.what());
    return -1;
  }
}

} // namespace

cafnode_heartbeat* cafnode_heartbeat_open(const char* name, const char* address, const void* secret,
                                          size_t secret_bytes) {
  cafnode_heartbeat* made = nullptr;
  at_border([&] {
    const std::span bytes{static_cast<const unsigned char*>(given(secret)), secret_bytes};
    const signals_held held;
    made = new cafnode_heartbeat{given(name), given(address), bytes};
  });
  return made;
}

void cafnode_heartbeat_close(cafnode_heartbeat* self) {
  delete self;
}

int cafnode_heartbeat_add_peer(cafnode_heartbeat* self, const char* name, const char* address) {
  return at_border([&] { given(self)->add_peer(given(name), given(address)); });
}

int cafnode_heartbeat_set_timeout(cafnode_heartbeat* self, uint32_t milliseconds) {
  return at_border([&] { given(self)->set_timeout(std::chrono::milliseconds{milliseconds}); });
}

int cafnode_heartbeat_timeout_us(cafnode_heartbeat* self) {
  return at_border([&] { return given(self)->timeout_us(); });
}

int cafnode_heartbeat_update(cafnode_heartbeat* self, uint64_t term, int leads, int has_quorum) {
  return at_border([&] { given(self)->update(term, leads != 0, has_quorum != 0); });
}

uint64_t cafnode_heartbeat_term(cafnode_heartbeat* self) {
  uint64_t term = 0;
  at_border([&] { term = given(self)->sight().term; });
  return term;
}

int cafnode_heartbeat_master_online(cafnode_heartbeat* self) {
  return at_border([&] { return given(self)->sight().is_online; }) == 1;
}

int cafnode_heartbeat_should_take_over(cafnode_heartbeat* self) {
  return at_border([&] { return given(self)->sight().should_take_over; }) == 1;
}

int cafnode_heartbeat_on_change(cafnode_heartbeat* self, cafnode_heartbeat_callback callback, void* user) {
  return at_border([&] {
    given(self)->call([callback, user](const cafnode::cluster::master_sight& seen) {
      if (callback != nullptr)
        callback(user, seen.is_online ? 1 : 0, seen.should_take_over ? 1 : 0);
    });
  });
}

const char* cafnode_heartbeat_error() {
  return last_error.data();
}
