#include "chaos/stage/program.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds between_looks{5};
constexpr int not_started = 127;

std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  for (auto& word : words)
    pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

/// Between fork and exec of a process with threads: nothing but calls that are safe in a signal handler. When our
/// parent is gone we are killed, and not asked: one that stands still would not hear it, and stand there for ever.
[[noreturn]] void become(char* const* arguments, int log, pid_t parent) {
  for (const int number : {SIGHUP, SIGINT, SIGPIPE, SIGTERM})
    ::signal(number, SIG_DFL); // what is ignored would stay so
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent)
    ::_exit(not_started); // we are too late: it is gone
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::setsid(); // Ctrl-C reaches us alone, and we end the others in order
  const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  ::dup2(nothing, STDIN_FILENO);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  ::execv(arguments[0], arguments);
  ::_exit(not_started);
}

/// Asio's sockets outlive an exec. A node that held one of the shim's would keep that connection open after a reset.
void close_sockets() {
  constexpr int descriptors_max = 4'096;
  for (int each = STDERR_FILENO + 1; each < descriptors_max; ++each)
    if (struct stat about{}; ::fstat(each, &about) == 0 && S_ISSOCK(about.st_mode))
      ::close(each);
}

} // namespace

program& program::operator=(program&& other) noexcept {
  if (this != &other) {
    stop(std::chrono::seconds{15});
    id_ = std::exchange(other.id_, 0);
  }
  return *this;
}

base::result<program, std::string> program::run(const start& what) {
  if (::access(what.file.c_str(), X_OK) != 0)
    return base::failure{fmt::format("there is no program {}", what.file.string())};
  std::vector<std::string> words{what.file.string()};
  words.insert(words.end(), what.arguments.begin(), what.arguments.end());
  const auto arguments = pointers_to(words);
  const int log = ::open(what.log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (log < 0)
    return base::failure{fmt::format("{} cannot be written: {}", what.log.string(), std::strerror(errno))};
  int begun[2]; // closed by itself once the program runs: before that it could not be stopped and still end with us
  if (::pipe2(begun, O_CLOEXEC) != 0)
    begun[0] = begun[1] = -1;
  const auto parent = ::getpid();
  sigset_t all, before;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  const auto id = ::fork();
  if (id == 0) {
    close_sockets();
    become(arguments.data(), log, parent);
  }
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  ::close(log);
  ::close(begun[1]);
  char nothing = 0;
  while (id > 0 && ::read(begun[0], &nothing, 1) < 0 && errno == EINTR) {
  }
  ::close(begun[0]);
  if (id < 0)
    return base::failure{fmt::format("{} could not be started: {}", what.file.string(), std::strerror(errno))};
  return program{id};
}

bool program::is_running() {
  if (id_ != 0 && ::waitpid(id_, nullptr, WNOHANG) != 0)
    id_ = 0;
  return id_ != 0;
}

void program::signal(int number) const {
  if (id_ != 0)
    ::kill(id_, number);
}

std::vector<pid_t> program::family() const {
  std::vector<pid_t> members(id_ != 0 ? 1 : 0, id_);
  for (std::size_t parent = 0; parent < members.size(); ++parent) {
    std::ifstream children{fmt::format("/proc/{0}/task/{0}/children", members[parent])};
    for (pid_t child = 0; children >> child;)
      members.push_back(child);
  }
  return members;
}

void program::signal_family(int number) const {
  for (const auto member : family())
    ::kill(member, number);
}

void program::stop(std::chrono::milliseconds grace) {
  signal(SIGTERM);
  signal(SIGCONT); // one that stands still could not end
  for (auto left = grace; left.count() > 0 && is_running(); left -= between_looks)
    std::this_thread::sleep_for(between_looks);
  kill();
}

void program::kill() {
  signal(SIGKILL);
  if (id_ != 0)
    ::waitpid(id_, nullptr, 0);
  id_ = 0;
}

} // namespace cafnode::chaos
