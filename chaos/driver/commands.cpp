#include "chaos/driver/commands.hpp"

#include "chaos/driver/hunt.hpp"
#include "chaos/driver/sweep.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

namespace cafnode::chaos::driver {

namespace {

int refuse_mutant(std::span<simulation* const> subjects, std::string_view name, const console& to) {
  const auto where = subjects.size() == 1 ? fmt::format(" in {}", subjects.front()->info().name) : "";
  to.error(fmt::format("caf-chaos: there is no mutant {}{}: `caf-chaos mutants --list` names all\n", name, where));
  return 2;
}

const mutant* find_mutant(const simulation_info& info, std::string_view name) {
  for (const auto table : {info.mutants, info.borrowed_mutants})
    if (const auto found = std::ranges::find(table, name, &mutant::name); found != table.end())
      return &*found;
  return nullptr;
}

std::string excused_text(std::uint64_t findings) {
  return fmt::format("{} {} excused", findings, findings == 1 ? "finding was" : "findings were");
}

/// The tally's lines, each with a seed to replay.
std::string excuse_lines(const sweep_report& report) {
  std::istringstream lines{report.totals.excuses.to_text()};
  std::string text;
  for (std::string line; std::getline(lines, line); text += line + '\n')
    for (const auto& [which, seed] : report.first_excused)
      if (line.starts_with("excused: " + which.first + " ") &&
          (which.second.empty() ? line.ends_with(" runs")
                                : line.find(" on " + which.second + ",") != std::string::npos))
        line += fmt::format(", first in seed {}", seed);
  return text;
}

int replay(simulation& subject, trial wanted, std::size_t shrink_tries, const console& to) {
  wanted.made_for = purpose::replay;
  auto result = subject.run(wanted); // in this process, where a debugger sees it
  if (!result.violations.empty() && !subject.info().shrinks_in_sweep) {
    wanted.omitted = shrink(subject, wanted, result.violations.front().rule, shrink_tries).omitted;
    if (!wanted.omitted.empty())
      result = subject.run(wanted);
  }
  to.out(result.story);
  if (!wanted.omitted.empty())
    to.out("this run was shrunk to what still breaks the rule; `--shrink 0` gives the original\n");
  std::uint64_t excused = 0;
  for (const auto& [name, times] : result.excused)
    excused += times;
  if (excused != 0 || !result.venue.empty())
    to.out(excused_text(excused) + "\n");
  return result.violations.empty() ? 0 : 1;
}

/// The first failure of a rule: all its text, the command that replays it, and what is left of it after shrinking.
void explain(simulation& subject, trial failing, const failure& failed, std::size_t shrink_tries, const console& to) {
  const auto info = subject.info();
  to.out(fmt::format("{}  again: caf-chaos {} --replay {}{}{}\n", failed.text, info.name, failed.seed,
                     subject.replay_flags(), failing.mutant.empty() ? "" : " --mutant " + failing.mutant));
  if (!info.shrinks_in_sweep || shrink_tries == 0 || failed.rule == not_the_same)
    return;
  failing.seed = failed.seed;
  auto small = shrink(subject, failing, failed.rule, shrink_tries);
  failing.omitted = std::move(small.omitted);
  to.out(fmt::format("seed {}, shrunk in {} runs, still breaks {}:\n", failed.seed, small.tries, failed.rule));
  to.out(subject.reproducer(failing, failed.rule));
}

int sweep_and_report(simulation& subject, const trial& first, const search_options& options, const console& to) {
  const auto info = subject.info();
  const auto report = sweep(subject, {first, options.seeds.value_or(info.seeds), options.processes});
  std::set<std::string_view> explained;
  for (const auto& failed : report.failures) {
    to.out(fmt::format("seed {}: {}\n", failed.seed, failed.headline));
    if (explained.insert(failed.rule).second)
      explain(subject, first, failed, options.shrink_tries, to);
  }
  to.out(subject.summary(report.totals));
  to.out(excuse_lines(report));
  auto problems = subject.problems(report.totals);
  for (auto& each : report.totals.excuses.problems())
    problems.push_back(std::move(each));
  for (const auto& problem : problems)
    to.out(fmt::format("RED: {}\n", problem));
  for (const auto rule : {crashed, endless, not_the_same})
    if (const auto found = report.failures_by_rule.find(rule); found != report.failures_by_rule.end())
      to.out(fmt::format("RED: {} runs: {}\n", found->second, rule));
  const auto excused = report.excused == 0 ? "" : "; " + excused_text(report.excused);
  if (report.failed_runs > 0)
    to.out(fmt::format("{} broke a rule; the command after `again:` tells the story of one{}\n", report.failed_runs,
                       excused));
  else if (!problems.empty() && report.excused != 0)
    to.out(excused_text(report.excused) + "\n");
  if (report.failed_runs > 0 || !problems.empty())
    return 1;
  to.out(report.excused == 0 ? "no rule was broken\n" : "no rule was broken without an excuse" + excused + "\n");
  return 0;
}

/// One order for each mutant, with the seeds left open.
std::vector<hunt_order> select_mutants(std::span<simulation* const> subjects, std::string_view only) {
  std::vector<hunt_order> chosen;
  for (auto* subject : subjects)
    for (const auto info = subject->info(); const auto& each : info.mutants)
      if (only.empty() || only == each.name)
        chosen.push_back({subject, &each});
  return chosen;
}

/// Prints a row for each mutant once the results of all its ranges are in.
class hunt_table {
public:
  explicit hunt_table(const console& to) : to_{to} {
    to_.out("| mistake | what it does | rule | runs, median | worst |\n|---|---|---|---|---|\n");
  }

  void add_row(const mutant& wanted, std::vector<hunt_result> ranges) {
    ++rows_;
    const auto miss = std::ranges::find_if(ranges, [](const auto& one) { return one.what != hunted::caught; });
    if (miss == ranges.end()) {
      ++caught_;
      std::ranges::stable_sort(ranges, {}, &hunt_result::lives);
      const auto& median = ranges[ranges.size() / 2];
      return print(wanted, median.rule, fmt::format("{} | {}", median.lives, ranges.back().lives));
    }
    if (wanted.life == 0) {
      ++left_to_scenarios_;
      return print(wanted, wanted.rule, "left to its scenario |");
    }
    print(wanted, wanted.rule,
          fmt::format("{} (reached in {} of {} runs{}{}) |", to_string(miss->what), miss->reached, miss->lives,
                      miss->other_rule.empty() ? "" : "; broke ", miss->other_rule));
  }

  [[nodiscard]] int finish() const {
    to_.out(fmt::format("\n{} of {} mistakes caught{}\n", caught_, rows_,
                        left_to_scenarios_ == 0 ? "" : fmt::format(", {} left to scenarios", left_to_scenarios_)));
    return caught_ + left_to_scenarios_ == rows_ ? 0 : 1;
  }

private:
  void print(const mutant& wanted, std::string_view rule, const std::string& cells) const {
    to_.out(fmt::format("| `{}` | {} | {} | {} |\n", wanted.name, wanted.mistake,
                        rule.empty() ? "any" : fmt::format("`{}`", rule), cells));
  }

  const console& to_;
  std::size_t rows_ = 0;
  std::size_t caught_ = 0;
  std::size_t left_to_scenarios_ = 0;
};

} // namespace

int search(simulation& subject, const search_options& options, const console& to) {
  const std::array subjects{&subject};
  if (options.hunts)
    return hunt_mutants(subjects, {options.first, options.seeds, 1, options.processes, options.mutant}, to);
  trial first{options.replay.value_or(options.first), options.mutant};
  if (!options.mutant.empty()) {
    const auto* known = find_mutant(subject.info(), options.mutant);
    if (known == nullptr)
      return refuse_mutant(subjects, options.mutant, to);
    first.nodes_min = known->nodes;
    first.venue = known->venue;
  }
  if (options.replay)
    return replay(subject, std::move(first), options.shrink_tries, to);
  return sweep_and_report(subject, first, options, to);
}

int hunt_mutants(std::span<simulation* const> subjects, const hunt_options& options, const console& to) {
  std::vector<hunt_order> orders;
  for (const auto& each : select_mutants(subjects, options.only))
    for (std::uint64_t range = 0; range < options.ranges; ++range)
      orders.push_back({each.subject, each.wanted,
                        options.first + (options.first < each.wanted->seed_offset ? each.wanted->seed_offset : 0) +
                            range * hunt_options::range_width,
                        options.seeds.value_or(each.subject->info().hunt_seeds)});
  if (orders.empty() && !options.only.empty())
    return refuse_mutant(subjects, options.only, to);
  hunt_table table{to};
  std::vector<hunt_result> ranges;
  hunt_all(orders, options.processes, [&](std::size_t order, const hunt_result& result) {
    ranges.push_back(result);
    if (ranges.size() == options.ranges)
      table.add_row(*orders[order].wanted, std::exchange(ranges, {}));
  });
  return table.finish();
}

int list_mutants(std::span<simulation* const> subjects, std::string_view only, const console& to) {
  const auto chosen = select_mutants(subjects, only);
  if (chosen.empty() && !only.empty())
    return refuse_mutant(subjects, only, to);
  to.out("| simulation | mutant | file | what it does | rule |\n|---|---|---|---|---|\n");
  for (const auto& each : chosen) {
    const auto& one = *each.wanted;
    const std::string without_rule = one.life == 0 ? "left to its scenario" : "any";
    to.out(fmt::format("| {} | `{}` | `{}` | {} | {} |\n", each.subject->info().name, one.name, one.file, one.mistake,
                       one.rule.empty() ? without_rule : fmt::format("`{}`", one.rule)));
  }
  return 0;
}

} // namespace cafnode::chaos::driver
