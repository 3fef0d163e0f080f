#include "chaos/driver/sweep.hpp"

#include "chaos/driver/worker.hpp"

#include <algorithm>
#include <optional>
#include <sys/resource.h>
#include <utility>

namespace cafnode::chaos::driver {

namespace {

constexpr std::uint64_t block_seeds = 10'000; // bounds the results that wait for their second run
constexpr std::size_t runs_per_worker = 64;
constexpr std::size_t repeats_per_worker = 7;

std::chrono::duration<double> cpu_time_of_workers() {
  rusage used{};
  ::getrusage(RUSAGE_CHILDREN, &used);
  return std::chrono::seconds{used.ru_utime.tv_sec + used.ru_stime.tv_sec} +
         std::chrono::microseconds{used.ru_utime.tv_usec + used.ru_stime.tv_usec};
}

failure failure_of(std::uint64_t seed, const std::vector<broken_rule>& violations) {
  const auto& first = violations.front();
  failure made{seed, first.rule, {}, first.headline.empty() ? first.rule : first.headline};
  for (const auto& one : violations)
    made.text += one.text;
  return made;
}

class sweeper {
public:
  sweeper(simulation& subject, const sweep_options& options)
      : subject_{subject}, options_{options}, repeat_every_{subject.info().repeat_every} {}

  sweep_report run() {
    const auto cpu_before = cpu_time_of_workers();
    for (std::uint64_t done = 0; done < options_.seeds; done += block_seeds) {
      run_block(options_.first.seed + done, std::min(block_seeds, options_.seeds - done));
      repeat_block();
      report_block();
    }
    report_.totals.cpu_time = cpu_time_of_workers() - cpu_before;
    return std::move(report_);
  }

private:
  [[nodiscard]] trial trial_of(std::uint64_t seed) const {
    auto made = options_.first;
    made.seed = seed;
    made.made_for = purpose::sweep;
    return made;
  }

  void run_block(std::uint64_t first, std::size_t count) {
    const auto share = (count + options_.processes - 1) / options_.processes;
    run_in_workers(
        subject_, {options_.processes, std::min(share, runs_per_worker), options_.run_max}, count,
        [&](std::size_t index) { return trial_of(first + index); },
        [&](std::size_t index, run_result result) {
          take(first + index, std::move(result));
          return true;
        });
  }

  void take(std::uint64_t seed, run_result result) {
    const bool has_failed = !result.violations.empty();
    if (has_failed)
      failures_.push_back(failure_of(seed, result.violations));
    if (!has_finished(result))
      return;
    ++report_.totals.runs;
    for (const auto& [name, count] : result.counters)
      report_.totals.counters[name] += count;
    report_.totals.excuses.add(result.venue, result.excused);
    for (const auto& [name, times] : result.excused) {
      report_.excused += times;
      auto& first = report_.first_excused.try_emplace({name, result.venue}, seed).first->second;
      first = std::min(first, seed);
    }
    subject_.collect(result);
    if (has_failed || seed % repeat_every_ == 0)
      repeats_.emplace_back(seed, std::move(result));
  }

  /// Backwards and a few to a worker: whatever a run leaves behind in its process differs from the first time.
  void repeat_block() {
    std::ranges::sort(repeats_, std::ranges::greater{}, &seeded_result::first);
    run_in_workers(
        subject_, {options_.processes, repeats_per_worker, options_.run_max}, repeats_.size(),
        [this](std::size_t index) { return trial_of(repeats_[index].first); },
        [this](std::size_t index, const run_result& second) {
          ++report_.totals.repeated;
          if (const auto differs = difference(repeats_[index].second, second))
            failures_.push_back(failure_of(repeats_[index].first, {{std::string{not_the_same}, {}, *differs}}));
          return true;
        });
    repeats_.clear();
  }

  [[nodiscard]] std::optional<std::string> difference(const run_result& first, const run_result& second) const {
    if (!has_finished(second))
      return "it came to its end once, and not the second time: " + second.violations.front().text;
    const auto differs = subject_.difference(first, second);
    return differs ? std::optional{*differs + "\n"} : std::nullopt;
  }

  void report_block() {
    std::ranges::stable_sort(failures_, {}, &failure::seed);
    std::optional<std::uint64_t> last_seed;
    for (auto& one : failures_) {
      if (std::exchange(last_seed, one.seed) != one.seed)
        ++report_.failed_runs;
      if (++report_.failures_by_rule[one.rule] == 1 || report_.failures.size() < sweep_report::failures_max)
        report_.failures.push_back(std::move(one));
    }
    failures_.clear();
  }

  using seeded_result = std::pair<std::uint64_t, run_result>;

  simulation& subject_;
  const sweep_options& options_;
  std::uint64_t repeat_every_;
  sweep_report report_;
  std::vector<seeded_result> repeats_; // of the block
  std::vector<failure> failures_;      // of the block
};

} // namespace

sweep_report sweep(simulation& subject, const sweep_options& options) {
  return sweeper{subject, options}.run();
}

shrink_result shrink(simulation& subject, const trial& failing, std::string_view rule, std::size_t tries_max) {
  const auto without = [&failing](const omissions& omitted) {
    return trial{failing.seed, failing.mutant, failing.nodes_min, purpose::check, omitted, failing.venue};
  };
  return shrink([&](const omissions& omitted) { return subject.steps(without(omitted)); },
                [&](const omissions& omitted) { return run_in_worker(subject, without(omitted)).breaks(rule); },
                tries_max);
}

} // namespace cafnode::chaos::driver
