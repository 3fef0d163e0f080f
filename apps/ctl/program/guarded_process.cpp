#include "apps/ctl/program/guarded_process.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>

// The runner has threads, so the code between fork and exec makes only system calls.
namespace cafnode::ctl {

namespace {

constexpr int kill_request = SIGUSR1;
constexpr int not_started = 127; // as a shell has it

/// Without this check, a parent that has ended since the fork would never be noticed.
void end_with_parent(pid_t parent, int signal) {
  ::prctl(PR_SET_PDEATHSIG, signal);
  if (::getppid() != parent)
    ::_exit(not_started);
}

[[noreturn]] void become_command(pid_t guard, char* const* words, char* const* variables) {
  ::setpgid(0, 0);
  end_with_parent(guard, SIGKILL);
  for (int signal = 1; signal < NSIG; ++signal)
    static_cast<void>(std::signal(signal, SIG_DFL));
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::execvpe(words[0], words, variables);
  for (const char* text : {static_cast<const char*>(words[0]), " cannot be run: ", ::strerrordesc_np(errno), "\n"})
    if (::write(STDERR_FILENO, text, std::strlen(text)) < 0)
      break;
  ::_exit(not_started);
}

/// The guard adopts every orphan below it, also one that has left the process group.
void kill_orphans() {
  constexpr int rounds_max = 500;
  constexpr timespec pause{.tv_sec = 0, .tv_nsec = 2'000'000};
  for (int round = 0; round < rounds_max; ++round) {
    pid_t reaped = 0;
    while ((reaped = ::waitpid(-1, nullptr, WNOHANG)) > 0) {
    }
    if (reaped < 0)
      return;
    std::array<char, 4'096> list{};
    const int file = ::open("/proc/thread-self/children", O_RDONLY | O_CLOEXEC);
    const char* end = list.data() + std::max<ssize_t>(0, ::read(file, list.data(), list.size()));
    ::close(file);
    for (const char* next = list.data(); next < end; ++next) {
      pid_t orphan = 0;
      next = std::from_chars(next, end, orphan).ptr;
      if (orphan > 0 && next < end) // a number without its blank is cut off
        ::kill(orphan, SIGKILL);
    }
    ::nanosleep(&pause, nullptr);
  }
}

[[noreturn]] void end_as(int status) {
  if (WIFSIGNALED(status)) {
    constexpr rlimit no_core{0, 0};
    ::setrlimit(RLIMIT_CORE, &no_core);
    static_cast<void>(std::signal(WTERMSIG(status), SIG_DFL));
    sigset_t fatal;
    ::sigemptyset(&fatal);
    ::sigaddset(&fatal, WTERMSIG(status));
    ::kill(::getpid(), WTERMSIG(status));
    ::sigprocmask(SIG_UNBLOCK, &fatal, nullptr);
  }
  ::_exit(WEXITSTATUS(status));
}

/// All signals are blocked.
[[noreturn]] void become_guard(pid_t runner, int output, char* const* words, char* const* variables) {
  ::setsid(); // Ctrl-C reaches only the runner, which stops the command in good order
  ::prctl(PR_SET_NAME, "program-guard");
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  end_with_parent(runner, kill_request);
  ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  ::closefrom(STDERR_FILENO + 1); // the node must see the runner's socket close with the runner
  const pid_t guard = ::getpid();
  const pid_t command = ::_Fork();
  if (command == 0)
    become_command(guard, words, variables);
  if (command < 0)
    ::_exit(not_started);
  ::setpgid(command, command);
  sigset_t awaited;
  ::sigemptyset(&awaited);
  for (const int signal : {SIGCHLD, SIGTERM, kill_request})
    ::sigaddset(&awaited, signal);
  for (;;) {
    if (const int signal = ::sigwaitinfo(&awaited, nullptr); signal == SIGTERM || signal == kill_request)
      ::kill(-command, signal == SIGTERM ? SIGTERM : SIGKILL);
    int status = 0;
    for (pid_t ended = 0; (ended = ::waitpid(-1, &status, WNOHANG)) > 0;)
      if (ended == command) {
        ::kill(-command, SIGKILL);
        kill_orphans();
        end_as(status);
      }
  }
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (auto& text : texts)
    pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

} // namespace

void guarded_process::ask_to_stop() const noexcept {
  ::kill(guard, SIGTERM);
}

void guarded_process::kill() const noexcept {
  ::kill(guard, kill_request);
}

guarded_process start_guarded(std::vector<std::string> command, std::vector<std::string> variables) {
  const auto on_top = variables;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view variable{*entry};
    const auto name = variable.substr(0, variable.find('=') + 1);
    if (std::ranges::none_of(on_top, [name](const std::string& own) { return own.starts_with(name); }))
      variables.emplace_back(variable);
  }
  const auto words = pointers_to(command);
  const auto environment = pointers_to(variables);
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0)
    throw std::system_error{errno, std::generic_category(), "no pipe for the program's output"};
  sigset_t all;
  sigset_t before;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  const pid_t runner = ::getpid();
  const pid_t guard = ::_Fork();
  if (guard == 0)
    become_guard(runner, pipe[1], words.data(), environment.data());
  const int error = errno;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  ::close(pipe[1]);
  if (guard < 0) {
    ::close(pipe[0]);
    throw std::system_error{error, std::generic_category(), "no process for the program"};
  }
  return {.guard = guard, .output = pipe[0]};
}

} // namespace cafnode::ctl
