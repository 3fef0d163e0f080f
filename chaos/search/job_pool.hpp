#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

namespace cafnode::chaos {

/// How a job ended that was done in a process of its own.
struct job_end {
  enum class how : std::uint8_t {
    done,    // `text` is what it gave
    crashed, // the process ended in the middle; `text` says how
    endless, // it was given up after `job_pool::job_max`
  };

  how ended = how::done;
  std::string text;
};

/// Does jobs in other processes, several at once, with what the caller has in memory: what one does wrong, be it a
/// crash or no end at all, costs that job only. One thread; the caller's process has no other when jobs begin, since it
/// is forked.
class job_pool {
public:
  struct options {
    std::size_t processes = 1;
    std::size_t jobs_each = 64;                // one process does so many, one after the other
    std::chrono::milliseconds job_max{60'000}; // of wall time
  };

  /// Does the job of this number, in another process. What it gives has no line end.
  using worker = std::function<std::string(std::size_t job)>;
  using taker = std::function<void(std::size_t job, job_end what)>;

  explicit job_pool(options wanted) : options_{wanted} {}

  /// Does the jobs 0 to `count`; tells each as it ends, in no order. Once `is_enough` holds, the rest is given up.
  void run(std::size_t count, const worker& work, const taker& take, const std::function<bool()>& is_enough = {}) const;

private:
  options options_;
};

} // namespace cafnode::chaos
