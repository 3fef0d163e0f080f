#include "chaos/search/job_pool.hpp"

#include "runtime/base/descriptor.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <memory>
#include <poll.h>
#include <stdexcept>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace cafnode::chaos {

namespace {

using wall = std::chrono::steady_clock;

/// A process that does the jobs from `next` to `end`.
struct helper {
  pid_t pid = -1;
  std::unique_ptr<base::descriptor> said;
  std::size_t next = 0; // the one that it does now
  std::size_t end = 0;
  std::string text; // said, and no whole line yet
  wall::time_point since = wall::now();
};

void write_all(int to, std::string_view text) {
  while (!text.empty()) {
    const auto written = ::write(to, text.data(), text.size());
    if (written < 0 && errno == EINTR)
      continue;
    if (written < 0)
      ::_exit(1); // nobody listens any more
    text.remove_prefix(static_cast<std::size_t>(written));
  }
}

/// What breaks in a job stands on standard error, where invariants and sanitizers write.
[[noreturn]] void work_here(const helper& part, int to, const job_pool::worker& work) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  try {
    for (auto job = part.next; job < part.end; ++job)
      write_all(to, work(job) + "\n");
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "caf-chaos: a job ended with an exception: %s\n", problem.what());
    ::_exit(70);
  }
  ::_exit(0);
}

std::string how_it_ended(int status) {
  if (WIFSIGNALED(status))
    return fmt::format("signal {} ({})", WTERMSIG(status), ::strsignal(WTERMSIG(status)));
  return fmt::format("exit code {}", WEXITSTATUS(status));
}

/// The processes of one call.
class helpers {
public:
  helpers(const job_pool::options& options, const job_pool::worker& work, const job_pool::taker& take)
      : options_{options}, work_{work}, take_{take} {}

  ~helpers() {
    for (const auto& one : running_)
      end(one);
  }

  helpers(const helpers&) = delete;
  helpers& operator=(const helpers&) = delete;

  void run(std::size_t count, const std::function<bool()>& is_enough) {
    for (std::size_t begun = 0; (begun < count || !running_.empty()) && !(is_enough && is_enough()); listen())
      while (running_.size() < options_.processes && begun < count) {
        const auto next = std::min(begun + options_.jobs_each, count);
        begin(begun, next);
        begun = next;
      }
  }

private:
  void begin(std::size_t first, std::size_t end) {
    int ends[2];
    if (::pipe(ends) != 0)
      throw std::runtime_error{std::string{"no pipe to a process of jobs: "} + std::strerror(errno)};
    helper made{-1, std::make_unique<base::descriptor>(ends[0]), first, end, {}};
    const base::descriptor to{ends[1]};
    std::fflush(nullptr); // or both would write what waits
    made.pid = ::fork();
    if (made.pid < 0)
      throw std::runtime_error{std::string{"no process for jobs: "} + std::strerror(errno)};
    if (made.pid == 0)
      work_here(made, to.get(), work_);
    running_.push_back(std::move(made));
  }

  void listen() {
    std::vector<pollfd> sources;
    for (const auto& one : running_)
      sources.push_back({one.said->get(), POLLIN, 0});
    ::poll(sources.data(), sources.size(), 1000);
    for (auto place = sources.size(); place-- > 0;) // backwards: those that are over leave the list
      if (sources[place].revents != 0 ? !read(running_[place]) : is_endless(running_[place]))
        bury(place);
  }

  [[nodiscard]] bool is_endless(const helper& one) const { return wall::now() - one.since > options_.job_max; }

  /// False: it says no more.
  bool read(helper& one) {
    std::array<char, 65'536> some;
    const auto got = ::read(one.said->get(), some.data(), some.size());
    if (got <= 0)
      return got < 0 && errno == EINTR;
    one.text.append(some.data(), static_cast<std::size_t>(got));
    for (auto length = one.text.find('\n'); length != std::string::npos; length = one.text.find('\n')) {
      auto line = one.text.substr(0, length);
      one.text.erase(0, length + 1);
      one.since = wall::now();
      take_(one.next++, {job_end::how::done, std::move(line)});
    }
    return true;
  }

  static int end(const helper& one) {
    ::kill(one.pid, SIGKILL);
    return wait_for(one);
  }

  static int wait_for(const helper& one) {
    int status = 0;
    while (::waitpid(one.pid, &status, 0) < 0 && errno == EINTR)
      continue;
    return status;
  }

  /// One that did not come to the end of its jobs died of the one that it did; another process does the rest.
  void bury(std::size_t place) {
    const auto gone = std::move(running_[place]);
    running_.erase(running_.begin() + static_cast<std::ptrdiff_t>(place));
    const bool was_endless = is_endless(gone) && gone.next < gone.end;
    const auto status = was_endless ? end(gone) : wait_for(gone);
    if (gone.next == gone.end)
      return;
    if (was_endless)
      take_(gone.next, {job_end::how::endless, fmt::format("no end after {} ms", options_.job_max.count())});
    else
      take_(gone.next, {job_end::how::crashed, how_it_ended(status)});
    if (gone.next + 1 < gone.end)
      begin(gone.next + 1, gone.end);
  }

  const job_pool::options& options_;
  const job_pool::worker& work_;
  const job_pool::taker& take_;
  std::vector<helper> running_;
};

} // namespace

void job_pool::run(std::size_t count, const worker& work, const taker& take,
                   const std::function<bool()>& is_enough) const {
  helpers{options_, work, take}.run(count, is_enough);
}

} // namespace cafnode::chaos
