#include "runtime/host/child_processes.hpp"

#include <cerrno>
#include <csignal>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace cafnode::host {

namespace {

/// The kernel makes orphans children of the main thread.
void reap_orphans(int) {
  const int error = errno;
  if (::gettid() != ::getpid())
    ::tgkill(::getpid(), ::getpid(), SIGCHLD);
  else
    while (::waitpid(-1, nullptr, WNOHANG | __WNOTHREAD) > 0)
      continue;
  errno = error;
}

sigset_t child_signal() noexcept {
  sigset_t only{};
  ::sigemptyset(&only);
  ::sigaddset(&only, SIGCHLD);
  return only;
}

} // namespace

void prepare_children() noexcept {
  struct sigaction action {};

  action.sa_handler = ::getpid() == 1 ? reap_orphans : SIG_DFL;
  action.sa_flags = SA_RESTART | SA_NOCLDSTOP;
  ::sigaction(SIGCHLD, &action, nullptr);
  const auto wanted = child_signal();
  ::pthread_sigmask(SIG_UNBLOCK, &wanted, nullptr);
}

bool survives_call_filter(void (*call)()) noexcept {
  if (::prctl(PR_GET_SECCOMP) == 0)
    return true;
  const auto held = child_signal(); // or reap_orphans() could take this child's status
  sigset_t before{};
  ::pthread_sigmask(SIG_BLOCK, &held, &before);
  const pid_t child = ::fork();
  if (child == 0) {
    ::prctl(PR_SET_DUMPABLE, 0); // no core dump at each start
    call();
    ::_exit(0);
  }
  int status = -1;
  while (child > 0 && ::waitpid(child, &status, 0) < 0 && errno == EINTR)
    continue;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  return status == 0;
}

} // namespace cafnode::host
