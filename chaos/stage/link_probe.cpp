#include "chaos/stage/link_probe.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>
#include <thread>

namespace cafnode::chaos {

namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;
using link_set = std::set<std::int64_t>;

constexpr milliseconds window_min{20};
constexpr milliseconds window_max{640};
constexpr milliseconds search_max{15'000};
constexpr int asks_per_window = 4; // a node drops one that comes while the last is under way
constexpr int windows_min = 6;
constexpr int windows_max = 12;
constexpr int quiet_windows_max = 4;

class link_probe {
public:
  link_probe(const std::function<request_counts()>& counts, const std::function<bool()>& ask)
      : counts_{counts}, ask_{ask} {}

  std::optional<std::int64_t> find() {
    for (auto window = window_min; window <= window_max && can_ask_; window *= 2)
      if (const auto found = falling_quiet(answering_links(window), window); found.size() == 1)
        return *found.begin();
    return std::nullopt;
  }

private:
  /// Those of `links` that carry a request within the window; it ends early when all have.
  link_set busy(const link_set& links, milliseconds window, bool asks) {
    auto before = counts_();
    link_set heard;
    // By the clock: an ask that is relayed to a far node takes longer than a short window by itself.
    for (const auto until = steady_clock::now() + window; steady_clock::now() < until && heard != links;) {
      can_ask_ = can_ask_ && steady_clock::now() < deadline_ && (!asks || ask_());
      if (!can_ask_)
        return {};
      std::this_thread::sleep_for(window / asks_per_window);
      for (const auto& [link, count] : counts_())
        if (links.contains(link) && before.contains(link) && count > before[link])
          heard.insert(link);
    }
    return heard;
  }

  link_set answering_links(milliseconds window) {
    link_set left;
    for (const auto& [link, count] : counts_())
      left.insert(link);
    for (int round = 0; !left.empty() && round < (left.size() == 1 ? windows_min : windows_max); ++round)
      left = busy(left, window, true);
    return left;
  }

  /// Those of `links` that pause for a window once nobody asks. A link of a busy user does not.
  link_set falling_quiet(link_set links, milliseconds window) {
    link_set quiet;
    for (int round = 0; round < quiet_windows_max && !links.empty(); ++round) {
      auto still_busy = busy(links, window, false);
      std::ranges::set_difference(links, still_busy, std::inserter(quiet, quiet.end()));
      links = std::move(still_busy);
    }
    return can_ask_ ? quiet : link_set{};
  }

  const std::function<request_counts()>& counts_;
  const std::function<bool()>& ask_;
  const steady_clock::time_point deadline_ = steady_clock::now() + search_max;
  bool can_ask_ = true;
};

} // namespace

std::optional<std::int64_t> probe_link(const std::function<request_counts()>& counts,
                                       const std::function<bool()>& ask) {
  return link_probe{counts, ask}.find();
}

bool probe_server(const std::function<request_counts()>& counts, const std::function<bool()>& ask) {
  constexpr int hits_min = 4;
  constexpr int misses_max = 2;
  constexpr int looks_max = 2; // the cluster's own upkeep, such as a cancel timer, may fall into one
  int hits = 0;
  for (int misses = 0; hits < hits_min && misses <= misses_max;) {
    const auto before = counts();
    if (!ask())
      return false;
    const auto asked = steady_clock::now();
    while (counts() == before && steady_clock::now() < asked + window_max)
      std::this_thread::sleep_for(window_min / asks_per_window);
    const auto took = steady_clock::now() - asked;
    if (took >= window_max) {
      ++misses;
      continue;
    }
    // Requests of others that came so soon by chance would seldom pause for three times as long.
    const auto window = 3 * took + window_min;
    std::this_thread::sleep_for(window + window_min); // the answer, and further pages of the list
    const auto pauses = [&] {
      const auto settled = counts();
      std::this_thread::sleep_for(window);
      return counts() == settled;
    };
    bool has_paused = false;
    for (int look = 0; look < looks_max && !has_paused; ++look)
      has_paused = pauses();
    ++(has_paused ? hits : misses);
  }
  return hits == hits_min;
}

} // namespace cafnode::chaos
