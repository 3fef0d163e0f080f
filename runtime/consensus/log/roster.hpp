#pragma once

#include "runtime/consensus/log/entry.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

namespace cafnode::consensus {

inline constexpr std::size_t voters_max = 9;
inline constexpr std::size_t seats_max = 128;

/// Append, never renumber.
enum class suffrage : std::uint8_t {
  learner = 0, // has the log, and counts for nothing
  staging = 1, // the same, in the place of a voter that has lost its disk: it votes once it has caught up
  voter = 2
};

[[nodiscard]] constexpr std::string_view word_of(suffrage has) noexcept {
  return has == suffrage::voter ? "voter" : has == suffrage::staging ? "staging" : "learner";
}

struct seat {
  member_id id = 0;
  std::string node;
  std::string region;
  suffrage has = suffrage::learner;

  [[nodiscard]] bool votes() const noexcept { return has == suffrage::voter; }

  friend bool operator==(const seat&, const seat&) = default;
};

/// Who has the log, and who of them votes: what Raft calls a configuration.
struct roster {
  std::vector<seat> seats;
  bool is_by_hand = false; // a person has chosen voters: the placement does not any more

  /// Null: it has no seat.
  [[nodiscard]] const seat* find(member_id id) const noexcept {
    const auto found = std::ranges::find(seats, id, &seat::id);
    return found == seats.end() ? nullptr : &*found;
  }

  [[nodiscard]] const seat* find(std::string_view node) const noexcept {
    const auto found = std::ranges::find(seats, node, &seat::node);
    return found == seats.end() ? nullptr : &*found;
  }

  [[nodiscard]] bool is_voter(member_id id) const noexcept {
    const auto* one = find(id);
    return one != nullptr && one->votes();
  }

  [[nodiscard]] std::size_t voters() const noexcept {
    return static_cast<std::size_t>(std::ranges::count_if(seats, &seat::votes));
  }

  /// Whether `holds` for more than half of the voters, by their ids.
  template<class Test>
  [[nodiscard]] bool is_majority(Test holds) const {
    const auto count = std::ranges::count_if(seats, [&](const seat& each) { return each.votes() && holds(each.id); });
    return 2 * static_cast<std::size_t>(count) > voters();
  }

  [[nodiscard]] roster with(member_id id, suffrage has) const {
    auto next = *this;
    for (auto& each : next.seats)
      each.has = each.id == id ? has : each.has;
    return next;
  }

  [[nodiscard]] roster without(member_id id) const {
    auto next = *this;
    std::erase_if(next.seats, [id](const seat& each) { return each.id == id; });
    return next;
  }

  friend bool operator==(const roster&, const roster&) = default;
};

template<class Archive>
void fields(Archive& all, seat& of) {
  all(of.id, of.node, of.region, of.has);
}

template<class Archive>
void fields(Archive& all, roster& of) {
  all(of.seats, of.is_by_hand);
}

} // namespace cafnode::consensus
