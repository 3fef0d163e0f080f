#pragma once

#include <pthread.h>

namespace cafnode::cluster {

/// A mutex whose holder runs ahead of others for as long as a thread that runs ahead of all waits for it. Else any
/// program could keep that one waiting, by keeping the holder from its processor.
class urgent_mutex {
public:
  urgent_mutex() noexcept {
    pthread_mutexattr_t how{};
    ::pthread_mutexattr_init(&how);
    ::pthread_mutexattr_setprotocol(&how, PTHREAD_PRIO_INHERIT);
    ::pthread_mutex_init(&mutex_, &how);
    ::pthread_mutexattr_destroy(&how);
  }

  ~urgent_mutex() { ::pthread_mutex_destroy(&mutex_); }

  urgent_mutex(const urgent_mutex&) = delete;
  urgent_mutex& operator=(const urgent_mutex&) = delete;

  void lock() noexcept { ::pthread_mutex_lock(&mutex_); }

  void unlock() noexcept { ::pthread_mutex_unlock(&mutex_); }

private:
  pthread_mutex_t mutex_{};
};

} // namespace cafnode::cluster
