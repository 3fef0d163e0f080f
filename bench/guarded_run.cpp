// Three processes: the caller passes signals on to a guard, and the guard outlives the worker to clean up after it.
// Guard and worker each have their own process group, so a signal to the caller's group does not cut the cleanup short.
#include "bench/guarded_run.hpp"

#include "bench/contest.hpp"
#include "bench/scratch_folder.hpp"

#include <fmt/format.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace cafnode::bench {

namespace {

constexpr int signal_exit_base = 128; // as a shell reports a signal
constexpr std::chrono::seconds orphans_wait_max{5};

struct child_end {
  pid_t group = 0;
  int code = 1;
  int interrupt = 0; // the signal that this process got meanwhile
};

/// A signal that is ignored, as under nohup, stays so.
sigset_t awaited_signals() {
  sigset_t awaited;
  ::sigemptyset(&awaited);
  ::sigaddset(&awaited, SIGCHLD);
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) {
    struct sigaction action {};

    if (::sigaction(number, nullptr, &action) == 0 && action.sa_handler != SIG_IGN)
      ::sigaddset(&awaited, number);
  }
  return awaited;
}

/// The child's group gets `ending` when this process is interrupted; the child gets it when this process dies.
child_end await_child(const std::function<int()>& work, const sigset_t& awaited, int ending) {
  const pid_t parent = ::getpid();
  child_end end{::fork()};
  if (end.group < 0) {
    std::perror("caf-bench: fork");
    return {};
  }
  if (end.group == 0) {
    ::setpgid(0, 0);
    static_cast<void>(std::signal(SIGTTOU, SIG_IGN)); // it writes to the terminal from outside the foreground group
    ::prctl(PR_SET_PDEATHSIG, ending);
    ::_exit(::getppid() == parent ? work() : 1);
  }
  ::setpgid(end.group, end.group);
  int status = 0;
  while (::waitpid(end.group, &status, WNOHANG) == 0) {
    if (const int got = ::sigwaitinfo(&awaited, nullptr); got > 0 && got != SIGCHLD) {
      end.interrupt = got;
      ::kill(-end.group, ending);
    }
  }
  end.code = WIFEXITED(status) ? WEXITSTATUS(status) : signal_exit_base + WTERMSIG(status);
  return end;
}

/// Nodes are in sessions of their own, and die with the worker. Until then they could write into a folder.
void await_orphans() {
  const auto deadline = std::chrono::steady_clock::now() + orphans_wait_max;
  for (pid_t ended = 0; ended >= 0 && std::chrono::steady_clock::now() < deadline;
       ended = ::waitpid(-1, nullptr, WNOHANG))
    if (ended == 0)
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
}

int guard_worker(const std::function<int()>& worker, sigset_t awaited) {
  ::sigaddset(&awaited, SIGTERM);
  ::sigprocmask(SIG_BLOCK, &awaited, nullptr);
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  scratch_folder::start_recording();
  const auto end = await_child(worker, awaited, SIGKILL);
  if (end.group > 0)
    ::kill(-end.group, SIGKILL);
  await_orphans();
  scratch_folder::remove_recorded();
  if (end.interrupt == 0 && end.code > signal_exit_base)
    progress(fmt::format("the benchmark was ended by a signal: {}", ::strsignal(end.code - signal_exit_base)));
  return end.code;
}

} // namespace

int run_guarded(const std::function<int()>& work) {
  static_cast<void>(std::signal(SIGCHLD, SIG_DFL));
  const auto awaited = awaited_signals();
  sigset_t before;
  ::sigprocmask(SIG_BLOCK, &awaited, &before);
  const auto worker = [&] {
    ::sigprocmask(SIG_SETMASK, &before, nullptr);
    return work();
  };
  const auto end = await_child([&] { return guard_worker(worker, awaited); }, awaited, SIGTERM);
  ::sigprocmask(SIG_SETMASK, &before, nullptr);
  if (end.interrupt != 0)
    static_cast<void>(std::raise(end.interrupt));
  return end.code;
}

} // namespace cafnode::bench
