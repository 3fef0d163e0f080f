#include "chaos/remote/run_summary.hpp"
#include "control/chaos/run_registry.hpp"

#include <boost/json.hpp>
#include <doctest/doctest.h>

using namespace cafnode;
using control::run_registry;

namespace {

control::run_report report_of(std::string id, std::uint64_t sequence, std::string state = "running") {
  control::run_report report;
  report.run = "smoke-" + id;
  report.id = std::move(id);
  report.sequence = sequence;
  report.state = std::move(state);
  report.faults = {"disk_full on a"};
  return report;
}

} // namespace

TEST_CASE("a silent run is abandoned once, unless it still holds the node; and it may come back") {
  run_registry runs;
  runs.accept(report_of("a", 1), {});
  const auto late = base::time_point{} + run_registry::silence_max;
  CHECK(runs.expire(late - std::chrono::seconds{1}, "").empty());
  CHECK(runs.expire(late, "smoke-a").empty());
  CHECK(runs.expire(late, "").size() == 1);
  CHECK(runs.expire(late, "").empty());
  CHECK(runs.is_abandoned("a"));
  CHECK(runs.runs().front().report.faults.empty());
  runs.accept(report_of("a", 2), {late, {}});
  CHECK_FALSE(runs.is_abandoned("a"));
}

TEST_CASE("a report that arrives late does not undo a verdict") {
  run_registry runs;
  runs.accept(report_of("a", 2, "passed"), {});
  runs.accept(report_of("a", 1), {});
  CHECK(runs.expire(base::time_point{} + std::chrono::hours{1}, "").empty());
  CHECK(runs.runs().front().report.state == "passed");
}

TEST_CASE("a node keeps so many runs, and forgets the oldest that is over") {
  run_registry runs;
  runs.accept(report_of("long", 1), {});
  for (std::size_t number = 0; number < run_registry::runs_max; ++number)
    runs.accept(report_of(std::to_string(number), 1, "passed"), {});
  REQUIRE(runs.runs().size() == run_registry::runs_max);
  CHECK(runs.runs().back().report.id == "long");
  CHECK(runs.runs()[run_registry::runs_max - 2].report.id == "1");
}

TEST_CASE("a long script is reported around its current step, without control characters") {
  chaos::run_record record;
  for (std::int64_t number = 0; number < 1000; ++number)
    record.steps.push_back({"s", "one\ntwo", number <= 500 ? number : -1, number < 500 ? number : -1});
  const auto summary = chaos::run_summary({"id", "script", "me@here"}, record, false);
  const auto& states = summary.at("step_states").as_array();
  REQUIRE(states.size() == control::run_report::steps_max);
  CHECK(states.at(500 - summary.at("first_step").to_number<std::size_t>()) == "running");
  CHECK(summary.at("steps").at(0).as_string().find('\n') == std::string::npos);
}
