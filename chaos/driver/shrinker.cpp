#include "chaos/driver/shrinker.hpp"

#include <algorithm>
#include <numeric>
#include <span>

namespace cafnode::chaos::driver {

namespace {

class shrinker {
public:
  shrinker(const step_source& steps, const failure_test& fails, std::size_t tries_max)
      : steps_{steps}, fails_{fails}, tries_max_{tries_max} {}

  shrink_result run() {
    const auto lists = steps_(best_.omitted).size();
    // A fault may have been needed only for a request that went later. The list that shrank last is minimal already.
    std::size_t minimal = 0;
    for (std::size_t list = 0; minimal < lists; list = (list + 1) % lists)
      minimal = reduce(list) ? 1 : minimal + 1;
    return std::move(best_);
  }

private:
  [[nodiscard]] std::vector<std::size_t> remaining(std::size_t list) const {
    auto steps = steps_(best_.omitted).at(list);
    std::erase_if(steps, [&](std::size_t step) { return best_.omitted.has(list, step); });
    return steps;
  }

  /// True: the list is shorter now.
  bool reduce(std::size_t list) {
    bool is_shorter = false;
    for (auto length = remaining(list).size(); length > 0;) {
      const bool dropped = drop_chunks(list, length);
      is_shorter = is_shorter || dropped;
      if (length == 1 && !dropped)
        break;
      length = std::min((length + 1) / 2, remaining(list).size());
    }
    return is_shorter;
  }

  bool drop_chunks(std::size_t list, std::size_t length) {
    const auto steps = remaining(list);
    bool dropped = false;
    for (std::size_t from = 0; from < steps.size() && best_.tries < tries_max_; from += length)
      dropped = try_without(list, std::span{steps}.subspan(from, std::min(length, steps.size() - from))) || dropped;
    return dropped;
  }

  bool try_without(std::size_t list, std::span<const std::size_t> chunk) {
    auto candidate = best_.omitted;
    for (const auto step : chunk)
      candidate.add(list, step);
    ++best_.tries;
    if (!fails_(candidate))
      return false;
    best_.omitted = std::move(candidate);
    return true;
  }

  const step_source& steps_;
  const failure_test& fails_;
  std::size_t tries_max_;
  shrink_result best_;
};

} // namespace

std::vector<std::size_t> all_steps(std::size_t count) {
  std::vector<std::size_t> steps(count);
  std::iota(steps.begin(), steps.end(), std::size_t{0});
  return steps;
}

shrink_result shrink(const step_source& steps, const failure_test& fails, std::size_t tries_max) {
  return shrinker{steps, fails, tries_max}.run();
}

} // namespace cafnode::chaos::driver
