#include "runtime/cluster/members/membership.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::size_t members_max = 1000;
constexpr std::size_t forgotten_max = 1000;
constexpr std::chrono::milliseconds soon{100};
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

void membership::recall(const std::vector<std::string>& addresses) {
  for (const auto& each : addresses)
    if (auto& there = route_to(each, {}); !there.is_seed)
      there.is_seed = there.is_recalled = true;
}

void membership::set_resolved_seeds(const std::vector<std::string>& addresses) {
  for (auto& [address, there] : routes_)
    if (std::exchange(there.is_resolved, false))
      there.is_seed = false;
  for (const auto& each : addresses)
    if (auto& there = route_to(each, {}); !there.is_seed) {
      there.is_seed = there.is_resolved = true;
      there.is_recalled = false;
    }
}

bool membership::is_advertised(std::string_view address) const {
  return address == self_.address || std::ranges::any_of(others_, [address](const auto& each) {
           return each.second.about.address == address && each.second.about.said != standing::left;
         });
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
  if (self_.said == standing::left || address == self_.address)
    return false;
  bool is_advertised = false, is_alone = true;
  for (const auto& [node, one] : others_) {
    if (one.about.address == address && is_linked(one))
      return false;
    is_advertised = is_advertised || (one.about.address == address && one.about.said != standing::left);
    is_alone = is_alone && !is_linked(one);
  }
  if (is_advertised) // whoever has answered there before: addresses change hands
    return true;
  if (there.leads_to == self_.node) // a name may stand for several nodes, or for another one tomorrow
    return there.is_seed && is_alone;
  const auto last = others_.find(there.leads_to);
  return there.is_seed && (last == others_.end() || !is_linked(last->second));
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

std::vector<std::string> membership::unanswered() const {
  std::vector<std::string> silent;
  for (const auto& each : routes_)
    if (each.second.is_seed && each.second.leads_to.empty() && each.first != self_.address &&
        std::ranges::none_of(others_, [&each](const auto& one) { return one.second.about.address == each.first; }))
      silent.push_back(each.first);
  return silent;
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
    if (!is_same && is_linked(one) && who.address != one.about.address) // a silence is no death: its link ends first
      return answer(verdict::again);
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
  if (said.verdict != verdict::self && said.verdict != verdict::again)
    trouble_.clear();
  switch (said.verdict) {
  case verdict::self:
  case verdict::other_level:
    return;
  case verdict::name_taken:
    there.leads_to.clear();
    trouble_ =
        "another process is " + self_.node + " in this cluster, as " + said.from.node +
        " says: end one of the two, or give this one another --name (and, if it has a certificate, one of that name)";
    return;
  case verdict::raise:
    if (!CAFNODE_MUTANT(own_past_unanswered))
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

std::vector<link_number> membership::to_cut() {
  for (const auto& [node, one] : others_)
    if (one.link != 0 && !is_linked(one) && !CAFNODE_MUTANT(dead_link_kept))
      cut_.push_back(one.link);
  return std::exchange(cut_, {});
}

void membership::linked(link_number link, const std::string& node, std::uint64_t life_id, base::time_point now) {
  auto& one = others_[node];
  if (one.about.node.empty()) { // it was forgotten, and will say more of itself
    one.about.node = node;
    one.about.life.id = life_id;
  }
  if (is_linked(one) && !one.is_silent && one.linked_id != life_id) // this node has dialed one who has stolen the name
    return cut_.push_back(link);
  if (one.link != 0)
    cut_.push_back(one.link);
  trouble_.clear();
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
  if (one == nullptr || (one->is_silent != in_time && one->round_trip_us == round_trip_us))
    return;
  one->is_silent = !in_time;
  one->round_trip_us = round_trip_us;
  look_again();
}

// -- what is told -----------------------------------------------------------------------------------------------------

/// A later run of this node is told of: it was before this one, whatever its number says, since this one lives.
void membership::hear_of_self(const member& told) {
  if (told.life.id == self_.life.id || told.life < self_.life)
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
      renew(one, told, now);
    return;
  }
  if (others_.size() >= members_max)
    return;
  auto& fresh = others_[told.node];
  fresh.about = told;
  fresh.cut_off_since = now;
  fresh.since = now;
}

/// What was found out about one run says nothing of the next.
void membership::renew(known& one, const member& told, base::time_point now) {
  if (told.life.id != one.about.life.id) {
    one.cut_off_since = now;
    one.is_refused = false;
    one.awaited_until = {};
  }
  one.about = told;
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
  if (found == others_.end() || found->second.about.life.number > number || found->second.link != 0)
    return;
  if (const auto way = routes_.find(found->second.about.address); way != routes_.end() && way->second.is_recalled)
    way->second.is_seed = false;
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
  all.forgotten = forgotten_nodes();
  return all;
}

std::vector<forgotten> membership::forgotten_nodes() const {
  std::vector<forgotten> all;
  for (const auto& [node, number] : forgotten_)
    all.push_back({node, number});
  return all;
}

bool membership::is_latest(std::string_view node, std::uint64_t life_id) const {
  const auto found = others_.find(node);
  return found != others_.end() && found->second.about.life.id == life_id;
}

std::vector<std::string> membership::addresses() const {
  std::vector<std::string> all;
  for (const auto& [node, one] : others_)
    if (!one.about.address.empty()) // also of who has left: all may be stopped at once
      all.push_back(one.about.address);
  if (std::ranges::none_of(others_, [](const auto& each) { return is_linked(each.second); })) // it knows no better
    for (const auto& [address, there] : routes_)
      if (there.is_recalled && there.is_seed && std::ranges::count(all, address) == 0)
        all.push_back(address);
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

} // namespace cafnode::cluster
