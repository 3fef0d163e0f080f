#include "runtime/cluster/members/membership.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::size_t members_max = 1000;
constexpr std::size_t forgotten_max = 1000;
constexpr std::chrono::milliseconds soon{100};
constexpr std::chrono::seconds stood_still{1};   // between two reviews
constexpr std::chrono::seconds link_patience{3}; // for a link that was welcomed

bool is_later(const member& one, const member& other) {
  if (CAFNODE_MUTANT(dead_life_believed))
    return one.revision > other.revision;
  return one.life != other.life ? one.life > other.life : one.revision > other.revision;
}

} // namespace

membership::membership(member self, const std::vector<std::string>& seeds, std::uint64_t seed)
    : self_{std::move(self)}, chance_{seed} {
  for (const auto& each : seeds)
    route_to(each, {}).is_seed = true;
}

membership::route& membership::route_to(const std::string& address, base::time_point now) {
  return routes_.try_emplace(address, route{base::backoff{dial_pace}, now}).first->second;
}

// -- links ------------------------------------------------------------------------------------------------------------

/// With the run of it that is the latest.
bool membership::is_linked(const known& one) noexcept {
  return one.link != 0 && one.linked_id == one.about.life.id;
}

/// Whether somebody may be there whom this node is not linked with.
bool membership::wants_link(const std::string& address, const route& there) const {
  if (self_.said == standing::left || there.leads_to == self_.node)
    return false;
  bool is_known = false;
  for (const auto& [node, one] : others_) {
    if (one.about.address != address && there.leads_to != node)
      continue;
    if (is_linked(one))
      return false;
    is_known = is_known || one.about.said != standing::left;
  }
  return is_known || there.is_seed;
}

std::vector<std::string> membership::to_dial(base::time_point now) {
  for (const auto& [node, one] : others_)
    if (!is_linked(one) && one.about.said != standing::left && !one.about.address.empty())
      route_to(one.about.address, now);
  std::vector<std::string> due;
  for (auto at = routes_.begin(); at != routes_.end();) {
    auto& [address, each] = *at;
    const bool is_wanted = wants_link(address, each);
    if (!is_wanted && !each.is_seed && !each.is_dialed) { // nobody is there any more, or somebody who is linked
      at = routes_.erase(at);
      continue;
    }
    if (is_wanted && !each.is_dialed && each.due <= now) {
      each.is_dialed = true;
      due.push_back(address);
    }
    ++at;
  }
  return due;
}

void membership::dialed(const std::string& address, dial_end how, base::time_point now) {
  const auto found = routes_.find(address);
  if (found == routes_.end())
    return;
  auto& there = found->second;
  there.is_dialed = false;
  if (how == dial_end::linked)
    there.pace.reset();
  for (auto& [node, one] : others_)
    if (one.about.address == address)
      one.is_refused = how == dial_end::refused;
  there.due = how == dial_end::answered ? there.due : now + there.pace.next(chance_);
}

greeting_answer membership::answer(verdict what, std::uint64_t number) const {
  return {what, number, self_};
}

greeting_answer membership::greeted(const member& who, base::time_point now) {
  if (who.life.id == self_.life.id)
    return answer(verdict::self);
  if (who.node == self_.node)
    return answer(verdict::name_taken);
  const auto found = others_.find(who.node);
  const auto gone = forgotten_.find(who.node);
  const auto least = gone == forgotten_.end() ? 0 : gone->second;
  if (found != others_.end()) {
    auto& one = found->second;
    const bool is_same = one.about.life.id == who.life.id;
    if (!is_same && is_linked(one) && !one.is_silent)
      return answer(verdict::name_taken);
    if (!is_same && who.life < one.about.life)
      return answer(verdict::raise, std::max(one.about.life.number, least));
  }
  if (who.life.number <= least)
    return answer(verdict::raise, least);
  take_in(who, now);
  auto& one = others_[who.node];
  if (is_linked(one) && !one.is_silent) // if the other end has lost that link, its heartbeats are missed soon
    return answer(verdict::introduced);
  if (is_linked(one)) {
    cut_.push_back(one.link);
    return answer(verdict::again);
  }
  if (self_.node < who.node) {
    auto& there = route_to(who.address, now);
    there.due = std::min(there.due, now);
    return answer(verdict::introduced);
  }
  if (now < one.awaited_until)
    return answer(verdict::again);
  one.awaited_until = now + link_patience;
  return answer(verdict::welcome);
}

void membership::answered(const std::string& address, const greeting_answer& said, base::time_point now) {
  auto& there = route_to(address, now);
  there.due = now + there.pace.next(chance_);
  there.leads_to = said.from.node;
  trouble_.clear();
  switch (said.verdict) {
  case verdict::self:
    return;
  case verdict::name_taken:
    there.leads_to.clear();
    trouble_ = "another process is " + self_.node + " in this cluster, as " + said.from.node +
               " says: end one of the two, or give this one a certificate of its own";
    return;
  case verdict::raise:
    self_.life.number = std::max(self_.life.number, said.number + 1);
    ++self_.revision;
    there.due = now;
    break;
  case verdict::again:
    there.due = now + soon;
    break;
  case verdict::welcome:
  case verdict::introduced:
    break;
  }
  take_in(said.from, now);
}

void membership::linked(link_number link, const std::string& node, std::uint64_t life_id, base::time_point now) {
  auto& one = others_[node];
  if (one.about.node.empty()) { // it was forgotten, and will say more of itself
    one.about.node = node;
    one.about.life.id = life_id;
  }
  if (one.link != 0)
    cut_.push_back(one.link);
  one.link = link;
  one.linked_id = life_id;
  one.awaited_until = {};
  one.is_silent = false;
  one.is_refused = false;
  one.round_trip_us = 0;
  one.cut_off_since = now;
  look_again();
}

membership::known* membership::at_end_of(link_number link) {
  for (auto& [node, one] : others_)
    if (one.link == link)
      return &one;
  return nullptr;
}

void membership::unlinked(link_number link, base::time_point now) {
  auto* one = at_end_of(link);
  if (one == nullptr) // another one has taken its place
    return;
  one->link = 0;
  one->cut_off_since = now;
  look_again();
}

void membership::heard(link_number link, bool in_time, std::uint32_t round_trip_us) {
  auto* one = at_end_of(link);
  if (one == nullptr)
    return;
  one->is_silent = !in_time;
  one->round_trip_us = round_trip_us;
  look_again();
}

// -- what is told -----------------------------------------------------------------------------------------------------

/// A later run of this node is told of: it was before this one, whatever its number says, since this one lives.
void membership::hear_of_self(const member& told) {
  if (told.life.id == self_.life.id || told.life < self_.life || CAFNODE_MUTANT(own_past_unanswered))
    return;
  self_.life.number = told.life.number + 1;
  ++self_.revision;
}

void membership::take_in(const member& told, base::time_point now) {
  if (told.node == self_.node)
    return hear_of_self(told);
  const auto gone = forgotten_.find(told.node);
  if (gone != forgotten_.end() && told.life.number <= gone->second && !CAFNODE_MUTANT(forgotten_returns))
    return;
  const auto found = others_.find(told.node);
  if (found != others_.end()) {
    auto& one = found->second;
    const bool is_other_life = told.life.id != one.about.life.id;
    if (is_other_life && sight_of(one) == sight::alive && !CAFNODE_MUTANT(living_replaced))
      return; // who is linked and lives is that node, whatever others have heard
    if (is_later(told, one.about))
      one.about = told;
    return;
  }
  if (others_.size() >= members_max)
    return;
  auto& fresh = others_[told.node];
  fresh.about = told;
  fresh.cut_off_since = now;
  fresh.since = now;
}

void membership::take_off(const forgotten& gone, base::time_point) {
  if (gone.node == self_.node) {
    if (gone.number >= self_.life.number) {
      self_.life.number = gone.number + 1;
      ++self_.revision;
    }
    return;
  }
  if (forgotten_.size() >= forgotten_max && !forgotten_.contains(gone.node))
    forgotten_.erase(forgotten_.begin());
  auto& number = forgotten_[gone.node];
  number = std::max(number, gone.number);
  const auto found = others_.find(gone.node);
  if (found != others_.end() && found->second.about.life.number <= number && found->second.link == 0)
    others_.erase(found);
}

void membership::told(const gossip& news, base::time_point now) {
  for (const auto& each : news.forgotten)
    take_off(each, now);
  for (const auto& each : news.members)
    take_in(each, now);
  look_again();
}

gossip membership::to_tell() const {
  gossip all;
  all.members.push_back(self_);
  for (const auto& [node, one] : others_)
    if (one.about.life.number != 0)
      all.members.push_back(one.about);
  for (const auto& [node, number] : forgotten_)
    all.forgotten.push_back({node, number});
  return all;
}

std::vector<std::string> membership::addresses() const {
  std::vector<std::string> all;
  for (const auto& [node, one] : others_)
    if (!one.about.address.empty() && one.about.said != standing::left)
      all.push_back(one.about.address);
  return all;
}

// -- what this node says of itself ------------------------------------------------------------------------------------

void membership::feel(const health& now) {
  self_.health = now;
  ++self_.revision;
}

void membership::say(standing what) {
  self_.said = what;
  ++self_.revision;
}

sight membership::sight_of(const known& one) noexcept {
  if (!is_linked(one))
    return sight::cut_off;
  return one.is_silent ? sight::silent : sight::alive;
}

/// What the others are told of how this node sees everybody.
void membership::look_again() {
  std::vector<sighting> sees;
  for (const auto& [node, one] : others_)
    sees.push_back({node, one.about.life.id, sight_of(one), one.round_trip_us});
  if (sees == self_.sees)
    return;
  self_.sees = std::move(sees);
  ++self_.revision;
}

// -- for users --------------------------------------------------------------------------------------------------------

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
    return member_state::suspect;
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
  for (auto& [node, one] : others_)
    one.cut_off_since += missed;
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
    all.push_back({one.about, one.state, one.since, false, one.round_trip_us, {}});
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
