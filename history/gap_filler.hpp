#pragma once

#include "history/batch.hpp"
#include "runtime/base/backoff.hpp"

#include <deque>

namespace cafnode::history {

/// Decides which node is asked for which missed rows of the pools. A round asks every node about every gap, one page at
/// a time. The pause between rounds grows while gaps remain. Pure.
class gap_filler {
public:
  static constexpr base::backoff_config pauses{std::chrono::seconds{1}, std::chrono::minutes{10}, 20};

  struct request {
    std::string node;
    query wanted;
  };

  explicit gap_filler(std::uint64_t seed) : chance_{seed} {}

  /// None: nothing is due, or an answer is awaited.
  [[nodiscard]] std::optional<request> next_request(const std::vector<gap>& gaps, const std::vector<std::string>& nodes,
                                                    base::time_point now);

  /// `page` is null if the node gave none, or if its rows could not be written. After the node's last page, it gives
  /// the parts of the gap that are whole now.
  [[nodiscard]] std::vector<whole_span> on_answer(const batch* page, base::time_point now);

private:
  struct task {
    gap missing;
    request asking;
    std::vector<gap> their_gaps{}; // of all pages: the node may fill its own gap behind the page that is read
  };

  void finish_task(base::time_point now);

  base::rng chance_;
  base::backoff backoff_{pauses};
  base::time_point round_due_{};
  std::vector<gap> known_gaps_; // at the start of the round
  std::vector<std::string> known_nodes_;
  std::deque<task> round_;
  bool is_waiting_ = false;
};

} // namespace cafnode::history
