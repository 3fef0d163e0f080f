#include "chaos/driver/sweep.hpp"
#include "tests/chaos/driver/toy_simulation.hpp"

#include <doctest/doctest.h>

using namespace cafnode::chaos::driver;

namespace {

std::string failures_of(const sweep_report& report) {
  std::string text;
  for (const auto& one : report.failures)
    text += std::to_string(one.seed) + ":" + one.rule + " ";
  return text;
}

} // namespace

TEST_CASE("a sweep finds each failing seed and sums the counters, whatever the number of processes") {
  for (const std::size_t processes : {1U, 2U, 7U}) {
    toy_simulation toy;
    toy.clashing = {10, 13, 30, 31};
    const auto report = sweep(toy, {{11}, 20, processes});
    CHECK(failures_of(report) == "13:clash 30:clash ");
    CHECK(report.failures.at(0).text == "4 \"met\" 17 \xff\n");
    CHECK(report.totals.runs == 20);
    CHECK(report.totals.repeated == 5); // 15, 20, 25, 30, and 13 since it failed
    CHECK(report.totals.count("seeds") == 410);
    CHECK(toy.collected == 20);
  }
}

TEST_CASE("a worker that crashes costs its seed and no other") {
  toy_simulation toy;
  toy.crashing = {1, 6, 7};
  toy.clashing = {8};
  const auto report = sweep(toy, {{1}, 20, 2});
  CHECK(failures_of(report) == "1:crashed 6:crashed 7:crashed 8:clash ");
  CHECK(report.failures.at(0).text == "signal 9 (Killed)\n");
  CHECK(report.totals.runs == 17);
}

TEST_CASE("a run that never ends is given up") {
  toy_simulation toy;
  toy.hanging = {2};
  CHECK(failures_of(sweep(toy, {{2}, 1, 1, std::chrono::milliseconds{10}})) == "2:endless ");
}

TEST_CASE("a run that differs the second time is reported, and counts once if it also broke a rule") {
  toy_simulation toy;
  toy.unsteady = {7, 10};
  toy.clashing = {7};
  const auto report = sweep(toy, {{1}, 20, 2});
  CHECK(failures_of(report) == "7:clash 7:not_the_same 10:not_the_same ");
  CHECK(report.failed_runs == 2);
}

TEST_CASE("a long sweep counts all failures, and keeps the first hundred and the first of each rule") {
  toy_simulation toy;
  for (std::uint64_t seed = 9'900; seed < 10'050; ++seed)
    toy.clashing.insert(seed);
  toy.crashing = {10'060};
  const auto report = sweep(toy, {{1}, 10'070, 2});
  CHECK(report.totals.runs == 10'069);
  CHECK(report.failed_runs == 151);
  REQUIRE(report.failures.size() == sweep_report::failures_max + 1);
  CHECK(report.failures.front().seed == 9'900);
  CHECK(report.failures.back().rule == "crashed");
}

TEST_CASE("a broken rule and a crash both shrink to the two steps that cause them") {
  toy_simulation toy;
  toy.clashing = {1};
  toy.crashing = {2};
  for (const auto& [seed, rule] : {std::pair{1U, "clash"}, std::pair{2U, "crashed"}}) {
    auto left = all_steps(40);
    shrink(toy, {seed}, rule, 300).omitted.apply(0, left);
    CHECK(left == std::vector<std::size_t>{4, 17});
  }
}
