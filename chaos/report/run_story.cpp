#include "chaos/report/run_story.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/report/record_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <unordered_map>
#include <utility>

namespace cafnode::chaos {

namespace {

/// The chapters of a run while they are filled, found by step and by phase.
class contents {
public:
  explicit contents(const run_record& run) : run_{run} {
    for (const run_phase phase : {run_phase::start, run_phase::steady_before, run_phase::steps})
      open(phase);
    for (const auto& step : run.steps) {
      steps_.emplace(step.id, chapters_.size());
      chapters_.push_back({step.id, step.does, step.from_us, step.to_us, {}, {}});
    }
    for (const run_phase phase : {run_phase::heal, run_phase::steady_after, run_phase::rest})
      open(phase);
  }

  chapter& of(const std::string& step, run_phase phase) {
    const auto found = steps_.find(step);
    return chapters_[found == steps_.end() ? phases_[static_cast<std::size_t>(phase)] : found->second];
  }

  /// The steps, and those phases that have something to tell.
  std::vector<chapter> filled() {
    std::vector<chapter> out;
    const std::size_t first_step = phases_[static_cast<std::size_t>(run_phase::steps)] + 1;
    for (std::size_t place = 0; place < chapters_.size(); ++place) {
      const bool is_step = place >= first_step && place - first_step < run_.steps.size();
      if (is_step || !chapters_[place].faults.empty() || !chapters_[place].checks.empty())
        out.push_back(std::move(chapters_[place]));
    }
    return out;
  }

private:
  void open(run_phase phase) {
    phases_[static_cast<std::size_t>(phase)] = chapters_.size();
    chapter added;
    added.title = title_of(phase);
    const auto known = std::ranges::find(run_.phases, phase, &recorded_phase::phase);
    if (known != run_.phases.end()) {
      added.from_us = known->from_us;
      added.to_us = known->to_us;
    }
    chapters_.push_back(std::move(added));
  }

  const run_record& run_;
  std::vector<chapter> chapters_;
  std::unordered_map<std::string, std::size_t> steps_;
  std::array<std::size_t, 6> phases_{};
};

} // namespace

check_counts count(const std::vector<recorded_check>& checks) {
  check_counts sum;
  const std::array places{&check_counts::waiting, &check_counts::passed, &check_counts::failed, &check_counts::skipped,
                          &check_counts::broken};
  for (const auto& each : checks)
    ++(sum.*places[static_cast<std::size_t>(each.result)]);
  return sum;
}

std::string verdict_text(const run_record& run) {
  const check_counts sum = count(run.checks);
  const std::string why = run.why.empty() ? "." : ": " + run.why;
  switch (run.verdict) {
  case run_verdict::passed:
    if (sum.skipped > 0)
      return fmt::format("Passed: {} held through {}; {} could not be made.", counted(sum.passed, "check"),
                         counted(run.faults.size(), "fault"), sum.skipped);
    return fmt::format("Passed: {} held through {}.",
                       sum.total() == 1 ? "the one check" : fmt::format("all {} checks", sum.total()),
                       run.faults.empty() ? "a run without faults" : counted(run.faults.size(), "fault"));
  case run_verdict::failed:
    return fmt::format("Failed: {} of {} did not hold.", sum.failed + sum.broken, counted(sum.total(), "check"));
  case run_verdict::aborted:
    return fmt::format("Aborted after {}{}", took_text(run.took_us), why);
  case run_verdict::not_started:
    return "Not started, and nothing was broken" + why;
  }
  return {};
}

std::vector<chapter> chapters_of(const run_record& run) {
  contents all{run};
  for (const auto& fault : run.faults)
    all.of(fault.step, run_phase::steps).faults.push_back(&fault);
  for (const auto& check : run.checks)
    all.of(check.step, check.phase).checks.push_back(&check);
  return all.filled();
}

std::string full_name(const recorded_check& check) {
  return fmt::format("{}/{}", check.step.empty() ? title_of(check.phase) : std::string_view{check.step}, check.id);
}

std::string found_text(const recorded_check& check) {
  if (!check.found.empty() || check.result != finding::passed || !check.most_us)
    return check.found;
  return "after " + took_text(check.at_us - check.from_us);
}

std::string fault_name(const recorded_fault& fault) {
  constexpr std::size_t most = 3;
  std::string text = fault.what.type;
  for (std::size_t place = 0; place < std::min(fault.hits.size(), most); ++place)
    text += (place == 0 ? " " : ", ") + fault.hits[place];
  if (fault.hits.size() > most)
    text += fmt::format(" and {} more", fault.hits.size() - most);
  return fault.hits.empty() && !fault.what.target.empty() ? text + " " + fault.what.target : text;
}

std::string fault_text(const recorded_fault& fault) {
  const auto* kind = find_fault_kind(fault.what.type);
  std::string text = kind == nullptr ? fault.what.type : std::string{kind->what};
  for (const auto& [name, value] : fault.what.params)
    text += fmt::format(", {} {}", name, value);
  if (fault.to_us > fault.from_us)
    text += ", for " + took_text(fault.to_us - fault.from_us);
  return text;
}

std::vector<const recorded_fault*> faults_around(const run_record& run, const recorded_check& check) {
  constexpr std::int64_t recently = 10'000'000;
  constexpr std::size_t most = 5;
  std::vector<const recorded_fault*> found;
  for (const auto& fault : run.faults)
    if (fault.from_us <= check.at_us && (fault.to_us < 0 || fault.to_us + recently >= check.at_us))
      found.push_back(&fault);
  std::ranges::stable_sort(found, std::greater{}, [](const recorded_fault* each) { return each->from_us; });
  found.resize(std::min(found.size(), most));
  return found;
}

} // namespace cafnode::chaos
