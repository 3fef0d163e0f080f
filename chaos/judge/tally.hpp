#pragma once

#include "chaos/judge/canary.hpp"
#include "chaos/judge/judge.hpp"

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What was found in many lives, and whether they have shown anything at all.
class tally {
public:
  static constexpr std::size_t canary_lives = 50; // by then each rule must have caught what was planted for it
  static constexpr std::size_t pool_runs = 1000;  // a run of a pool has a quarter of the requests, and half the faults

  void take(const written_life& life, const judgement& found);

  /// A life that another process has lived and judged, and how awake the judge was there.
  void take(const std::vector<violation>& broken, const danger_counts& dangers, const canary& awake);

  /// What another part of the same run came to.
  void add(const tally& other);

  /// How often each rule was broken, by its name.
  [[nodiscard]] const std::map<std::string, std::size_t>& broken() const noexcept { return broken_; }

  [[nodiscard]] const danger_counts& dangers() const noexcept { return dangers_; }

  /// Why the run is red, a sentence each: a rule was broken, a danger never occurred, or the canary is silent.
  /// Pools have hazards of their own, and need none of the dangers.
  /// `undrawn` are the rules for which these runs draw nothing to check.
  [[nodiscard]] std::vector<std::string> why_red(bool is_of_pools = false,
                                                 std::span<const std::string_view> undrawn = {}) const;

  /// Rules that were broken, dangers and how far things went, for people.
  [[nodiscard]] std::string to_text() const;

private:
  std::map<std::string, std::size_t> broken_;
  danger_counts dangers_;
  canary canary_;
};

} // namespace cafnode::chaos
