#include "control/dashboard/tree_outline.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

using namespace cafnode;

namespace {

/// The root `r` has the supervisors `a` and `z`. Below `a` are `c0` to `c999`, each with a worker `w`.
struct outline_fixture {
  outline_fixture() {
    add("", "r");
    add("r", "r/a");
    for (int number = 0; number < 1000; ++number) {
      const auto path = fmt::format("r/a/c{}", number);
      add("r/a", path);
      add(path, path + "/w");
    }
    add("r", "r/z");
  }

  void add(const std::string& supervisor, const std::string& path) {
    auto& row = rows.emplace_back();
    row.path = path;
    row.supervisor = supervisor;
    row.state = supervision::child_state::running;
  }

  control::tree_row& at(const std::string& path) { return *std::ranges::find(rows, path, &control::tree_row::path); }

  /// The paths, then each fold as PATH+CHILDREN!TROUBLED.
  [[nodiscard]] std::string outline(const control::outline_request& request) const {
    const auto result = control::outline_tree(rows, request);
    std::vector<std::string> parts;
    std::ranges::transform(result.rows, std::back_inserter(parts), &control::tree_row::path);
    for (const auto& fold : result.folds)
      parts.push_back(fmt::format("{}+{}!{}", fold.path, fold.children, fold.troubled));
    return fmt::format("{}", fmt::join(parts, " "));
  }

  std::vector<control::tree_row> rows;
};

} // namespace

TEST_CASE_FIXTURE(outline_fixture, "an outline folds healthy siblings, and the deepest rows first") {
  CHECK(outline({.siblings_max = 2}) == "r r/a r/a/c0 r/a/c0/w r/a/c1 r/a/c1/w r/z r/a+998!0");
  CHECK(outline({.rows_max = 3}) == "r r/a r/z r/a+1000!0");
}

TEST_CASE_FIXTURE(outline_fixture, "an outline prefers the kept actor, then trouble, then the latest restart") {
  at("r/a/c500/w").restarts_total = 9;
  at("r/a/c600/w").restarts_total = 1;
  at("r/a/c600/w").since.steady += std::chrono::seconds{1};
  CHECK(outline({.rows_max = 4}) == "r r/a r/a/c600 r/a/c600/w r+1!0 r/a+999!0");
  at("r/a/c700/w").state = supervision::child_state::waiting;
  CHECK(outline({.rows_max = 4}) == "r r/a r/a/c700 r/a/c700/w r+1!0 r/a+999!0");
  CHECK(outline({.keep = "r/a/c800/w", .rows_max = 4}) == "r r/a r/a/c800 r/a/c800/w r+1!0 r/a+999!1");
}

TEST_CASE_FIXTURE(outline_fixture, "an outline's filters keep the supervisors of what passes") {
  CHECK(outline({.match = "C777"}) == "r r/a r/a/c777 r/a/c777/w");
  CHECK(outline({.match = "absent"}).empty());
  at("r/z").state = supervision::child_state::stopped;
  CHECK(outline({.only_troubled = true}).empty());
  at("r/z").reason = process::reason_code::crashed;
  CHECK(outline({.only_troubled = true}) == "r r/z");
  CHECK(control::outline_tree(rows, {.match = "absent"}).troubled == 1);
}
