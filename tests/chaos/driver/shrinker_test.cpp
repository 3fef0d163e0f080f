#include "chaos/driver/shrinker.hpp"

#include <doctest/doctest.h>

using namespace cafnode::chaos::driver;

namespace {

using step_list = std::vector<std::size_t>;

step_list left_of(std::size_t list, std::size_t count, const omissions& omitted) {
  auto steps = all_steps(count);
  omitted.apply(list, steps);
  return steps;
}

step_source lists_of(const step_lists& lists) {
  return [lists](const omissions&) { return lists; };
}

} // namespace

TEST_CASE("any two steps that fail together are all that is left") {
  constexpr std::size_t count = 21;
  for (std::size_t one = 0; one < count; ++one)
    for (auto other = one + 1; other < count; ++other) {
      const auto needs_both = [&](const omissions& out) { return !out.has(0, one) && !out.has(0, other); };
      CHECK(left_of(0, count, shrink(lists_of({all_steps(count)}), needs_both, 100).omitted) == step_list{one, other});
    }
}

TEST_CASE("one step among a thousand is found in a few dozen tries") {
  const auto small = shrink(
      lists_of({all_steps(1000)}), [](const omissions& out) { return !out.has(0, 617); }, 1000);
  CHECK(left_of(0, 1000, small.omitted) == step_list{617});
  CHECK(small.tries < 30);
}

TEST_CASE("a step goes once the step of a later list that needed it has gone") {
  const auto fails = [](const omissions& out) { return !out.has(1, 0) && (out.has(1, 2) || !out.has(0, 3)); };
  const auto small = shrink(lists_of({all_steps(5), all_steps(5)}), fails, 100);
  CHECK(left_of(0, 5, small.omitted).empty());
  CHECK(left_of(1, 5, small.omitted) == step_list{0});
}

TEST_CASE("a step that appears when another has gone is tried too") {
  const auto next_only = [](const omissions& out) { return step_lists{{left_of(0, 100, out).front()}}; };
  const auto small = shrink(
      next_only, [](const omissions& out) { return !out.has(0, 6); }, 100);
  CHECK(left_of(0, 100, small.omitted).front() == 6);
}

TEST_CASE("the tries have a bound, and a run without steps takes none") {
  std::size_t calls = 0;
  const auto never = [&calls](const omissions&) { return ++calls == 0; };
  const auto same = shrink(lists_of({all_steps(50), all_steps(50)}), never, 7);
  CHECK(same.omitted.empty());
  CHECK(same.tries == 7);
  CHECK(shrink(lists_of({}), never, 7).tries == 0);
  CHECK(shrink(lists_of({all_steps(5)}), never, 0).tries == 0);
  CHECK(calls == 7);
}
