#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <utility>
#include <vector>

namespace cafnode::chaos::driver {

/// What a run can do without, as lists of step numbers: say its faults, then its requests. A number names the same step
/// of its list whatever else is left out. The shrinker works through the lists in order.
using step_lists = std::vector<std::vector<std::size_t>>;

/// The numbers from 0 to `count` - 1.
[[nodiscard]] std::vector<std::size_t> all_steps(std::size_t count);

/// The steps that are left out of a run.
class omissions {
public:
  void add(std::size_t list, std::size_t step) { steps_.emplace(list, step); }

  [[nodiscard]] bool has(std::size_t list, std::size_t step) const { return steps_.contains({list, step}); }

  [[nodiscard]] bool empty() const noexcept { return steps_.empty(); }

  /// Removes each of `items` whose index is left out of `list`.
  template<class Item>
  void apply(std::size_t list, std::vector<Item>& items) const {
    std::vector<Item> rest;
    for (std::size_t index = 0; index < items.size(); ++index)
      if (!has(list, index))
        rest.push_back(std::move(items[index]));
    items = std::move(rest);
  }

private:
  std::set<std::pair<std::size_t, std::size_t>> steps_;
};

struct shrink_result {
  omissions omitted;
  std::size_t tries = 0;
};

/// The steps of a run once these are left out; always the same number of lists.
using step_source = std::function<step_lists(const omissions&)>;

/// Whether the run still fails in the same way without these steps.
using failure_test = std::function<bool(const omissions&)>;

/// Delta debugging (Zeller): leaves out a whole list, then halves and quarters down to single steps, and starts over
/// until no single step can go or `fails` has been called `tries_max` times. Pure, but for what `fails` does.
[[nodiscard]] shrink_result shrink(const step_source& steps, const failure_test& fails, std::size_t tries_max);

} // namespace cafnode::chaos::driver
