#include "runtime/base/points.hpp"
#include "runtime/cluster/members/membership.hpp"

#include <algorithm>

// What users are told of each member.
namespace cafnode::cluster {

namespace {

constexpr std::chrono::seconds stood_still{1};    // between two reviews
constexpr std::chrono::seconds word_of_others{2}; // by then they have said so if they miss it, too

} // namespace

/// Then it runs, and it is the way between the two that has failed.
bool membership::is_heard_elsewhere(const known& one) const {
  for (const auto& [name, other] : others_)
    for (const auto& each : other.about.sees)
      if (each.life_id == one.about.life.id && each.how == sight::alive && sight_of(other) == sight::alive)
        return true;
  return false;
}

/// A node that reaches nobody cannot tell whether the others are gone or it is cut off itself: then only the word of a
/// machine counts.
bool membership::is_gone(const known& one) const {
  const bool asks_nobody = CAFNODE_MUTANT(down_by_one_voice);
  bool has_witness = asks_nobody;
  for (const auto& [name, other] : others_) {
    if (&other == &one || sight_of(other) != sight::alive || asks_nobody)
      continue;
    has_witness = true;
    for (const auto& each : other.about.sees)
      if (each.node == one.about.node && each.life_id == one.about.life.id && each.how != sight::cut_off)
        return false;
  }
  return has_witness || one.is_refused;
}

member_state membership::judge(const known& one, base::time_point now) const {
  if (one.about.said == standing::left)
    return member_state::left;
  switch (sight_of(one)) {
  case sight::alive:
    return one.about.said == standing::draining ? member_state::draining : member_state::up;
  case sight::silent:
    return now - one.heard_until >= word_of_others && is_heard_elsewhere(one) ? member_state::unreachable
                                                                              : member_state::suspect;
  case sight::cut_off:
    break;
  }
  return now - one.cut_off_since >= down_after && is_gone(one) ? member_state::down : member_state::unreachable;
}

void membership::review(base::time_point now) {
  // While this node stood still it heard nothing, and that is nobody else's fault.
  const auto missed =
      reviewed_ == base::time_point{} || now - reviewed_ < stood_still ? base::duration{} : now - reviewed_;
  reviewed_ = now;
  for (auto& [node, one] : others_) {
    one.cut_off_since += missed;
    one.heard_until = sight_of(one) == sight::silent ? one.heard_until + missed : now;
  }
  for (auto& [node, one] : others_)
    if (const auto is_now = judge(one, now); is_now != one.state) {
      one.state = is_now;
      one.since = now;
    }
}

std::vector<member_row> membership::rows() const {
  std::vector<member_row> all;
  const auto own_state = self_.said == standing::left       ? member_state::left
                         : self_.said == standing::draining ? member_state::draining
                                                            : member_state::up;
  all.push_back({self_, own_state, {}, true, 0, {}});
  for (const auto& [node, one] : others_)
    all.push_back({one.about, one.state, one.since, false, one.round_trip_us, {}, one.is_refused});
  for (auto& row : all)
    for (const auto& [node, other] : others_)
      for (const auto& each : other.about.sees)
        if (each.node == row.about.node && each.life_id == row.about.life.id && sight_of(other) == sight::alive)
          row.seen_by.push_back({node, each.how});
  std::sort(all.begin(), all.end(),
            [](const member_row& one, const member_row& other) { return one.about.node < other.about.node; });
  return all;
}

std::string membership::forget(std::string_view node, base::time_point now) {
  const auto found = others_.find(node);
  if (found == others_.end())
    return node == self_.node ? "a node cannot forget itself" : "there is no node of this name";
  const auto is_now = judge(found->second, now);
  if (is_now != member_state::down && is_now != member_state::left)
    return "it may live: only what is down or has left can be forgotten";
  take_off({std::string{node}, found->second.about.life.number}, now);
  look_again();
  return {};
}

} // namespace cafnode::cluster
