#include "chaos/remote/run_summary.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/report/record_words.hpp"
#include "conf/scalar.hpp"
#include "control/chaos/run_registry.hpp"

#include <boost/json/array.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

namespace cafnode::chaos {

namespace {

using control::run_report;

constexpr std::size_t text_max = 200;
constexpr std::size_t hits_shown = 3;

bool has_failed(const recorded_check& check) {
  return check.result == finding::failed || check.result == finding::broken;
}

std::string_view activity_of(run_phase phase) {
  return phase == run_phase::steps  ? "playing the steps"
         : phase == run_phase::heal ? "healing"
                                    : "waiting for the steady state";
}

std::string_view state_of(const recorded_step& step, const run_record& record, bool is_over) {
  const auto has = [&](auto is_so) {
    return std::ranges::any_of(record.checks,
                               [&](const recorded_check& each) { return each.step == step.id && is_so(each); });
  };
  if (step.from_us < 0)
    return is_over ? "skipped" : "waiting";
  if (has(has_failed))
    return "failed";
  if (step.to_us < 0)
    return "running";
  if (step.is_aborted)
    return "aborted";
  return has([](const recorded_check& each) { return each.result == finding::skipped; }) ? "skipped" : "done";
}

void add_steps(const run_record& record, bool is_over, boost::json::object& into) {
  const auto& steps = record.steps;
  const auto done =
      static_cast<std::size_t>(std::ranges::count_if(steps, [](const recorded_step& each) { return each.to_us >= 0; }));
  const auto shown = std::min(steps.size(), run_report::steps_max);
  // A failed step matters more than those that have followed it.
  const auto failed =
      std::ranges::find(steps, "failed", [&](const auto& step) { return state_of(step, record, is_over); });
  const auto middle = is_over && failed != steps.end() ? static_cast<std::size_t>(failed - steps.begin()) : done;
  const auto first = std::min(middle - std::min(middle, shown / 2), steps.size() - shown);
  boost::json::array texts, states;
  for (const auto& step : std::span{steps}.subspan(first, shown)) {
    texts.emplace_back(conf::printable(step.id + ": " + step.does, text_max));
    states.emplace_back(state_of(step, record, is_over));
  }
  into.insert({{"steps_total", steps.size()}, {"steps_done", done}, {"first_step", first}});
  into["steps"] = std::move(texts);
  into["step_states"] = std::move(states);
}

boost::json::array active_faults(const run_record& record) {
  boost::json::array texts;
  for (const auto& fault : record.faults)
    if (fault.to_us < 0 && texts.size() < run_report::faults_max) {
      const auto hits = std::span{fault.hits}.first(std::min(fault.hits.size(), hits_shown));
      texts.emplace_back(conf::printable(fmt::format("{} on {}{}", fault.what.type, fmt::join(hits, ", "),
                                                     hits.size() < fault.hits.size() ? ", ..." : ""),
                                         text_max));
    }
  return texts;
}

} // namespace

boost::json::object run_summary(const run_identity& run, const run_record& record, bool is_over) {
  boost::json::object out{{"id", run.id},
                          {"run", run.name()},
                          {"script", run.script},
                          {"who", conf::printable(run.who, text_max)},
                          {"elapsed_ms", std::max<std::int64_t>(0, record.took_us / 1000)},
                          {"state", is_over ? word_of(record.verdict) : "running"}};
  auto why = is_over || record.phases.empty() ? record.why : std::string{activity_of(record.phases.back().phase)};
  if (const auto failed = std::ranges::find_if(record.checks, has_failed); is_over && failed != record.checks.end())
    why += fmt::format(": {}; {}", failed->wants, failed->found);
  if (!why.empty())
    out["why"] = conf::printable(why, 2 * text_max);
  add_steps(record, is_over, out);
  out["faults"] = active_faults(record);
  return out;
}

} // namespace cafnode::chaos
