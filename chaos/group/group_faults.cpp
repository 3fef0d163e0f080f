#include "chaos/group/group_faults.hpp"

#include <cerrno>

namespace cafnode::chaos {

using namespace consensus;

group_faults::group_faults(group_world& world, std::uint64_t seed, duration unit)
    : world_{world}, chance_{seed}, end_seed_{chance_.next()}, unit_{unit} {
  using self = group_faults;
  const auto of_votes =
      chance_.chance(1, 3) ? &self::lose_disk : &self::change_vote; // both at once can lose a majority
  while (kinds_.size() < 2)
    for (const auto each : {&self::crash, &self::crash_many, &self::pause, &self::isolate, &self::isolate, &self::split,
                            &self::cut_one_way, &self::bridge, &self::blind, &self::spoil_ways, &self::slow_disk,
                            &self::fail_disk, &self::transfer, &self::transfer, &self::upgrade, of_votes, of_votes})
      if (chance_.chance(2, 5))
        kinds_.push_back(each);
  for (std::size_t each = 0; each < world_.size() * world_.size(); ++each)
    usual_.push_back(world_.way(each / world_.size(), each % world_.size()));
}

void group_faults::strike(std::uint64_t seed) {
  chance_ = base::rng{seed};
  (this->*kinds_[chance_.next() % kinds_.size()])();
}

/// Mostly the one who leads, or is about to.
std::size_t group_faults::victim() {
  const auto first = any();
  for (std::size_t step = 0; step < world_.size() && !chance_.chance(1, 8); ++step)
    if (const auto* one = world_.member((first + step) % world_.size());
        one != nullptr && one->core().plays() >= role::candidate)
      return (first + step) % world_.size();
  return first;
}

duration group_faults::span() {
  return duration{chance_.between(1, unit_.count() * 12 >> chance_.between(0, 4))};
}

void group_faults::later(std::function<void()> what) {
  world_.after(span(), [this, what = std::move(what)] {
    if (!is_over_)
      what();
  });
}

// -- processes --------------------------------------------------------------------------------------------------------

void group_faults::restart_later(std::size_t who) {
  later([this, who] { world_.start(who); });
}

void group_faults::crash() {
  const auto who = victim();
  world_.crash(who);
  restart_later(who);
}

/// Those that are back at once remember nothing of a lease that still holds.
void group_faults::crash_many() {
  for (std::size_t each = 0; each < world_.size(); ++each)
    if (chance_.chance(2, 3)) {
      world_.crash(each);
      world_.start(each);
    }
}

void group_faults::pause() {
  const auto who = victim();
  const auto lasts = span();
  world_.pause(who, lasts, chance_.chance(2, 3));
}

void group_faults::upgrade() {
  const auto who = any();
  world_.crash(who);
  world_.machine(who).is_later_version ^= true;
  restart_later(who);
}

// -- ways -------------------------------------------------------------------------------------------------------------

void group_faults::cut(const std::function<bool(std::size_t, std::size_t)>& which, bool cuts_log, bool cuts_beats) {
  std::vector<group_way*> ways;
  std::string names;
  for (std::size_t from = 0; from < world_.size(); ++from)
    for (std::size_t to = 0; to < world_.size(); ++to)
      if (from != to && which(from, to)) {
        auto& way = *ways.emplace_back(&world_.way(from, to));
        way.is_cut |= cuts_log;
        way.is_unheard |= cuts_beats;
        names += " " + group_world::name_of(from) + ">" + group_world::name_of(to);
      }
  world_.tell((cuts_log ? cuts_beats ? "cut:" : "cut but for heartbeats:" : "heartbeats cut:") + names);
  world_.rewire();
  later([this, ways, names] {
    for (auto* each : ways)
      each->is_cut = each->is_unheard = false;
    world_.tell("mended:" + names);
    world_.rewire();
  });
}

void group_faults::isolate() {
  cut([who = victim()](auto from, auto to) { return from == who || to == who; }, true, true);
}

void group_faults::split() {
  cut([sides = chance_.next()](auto from, auto to) { return ((sides >> from ^ sides >> to) & 1U) != 0; }, true, true);
}

void group_faults::cut_one_way() {
  const auto who = victim();
  cut([who, is_deaf = chance_.chance(1, 2)](auto from, auto to) { return (is_deaf ? to : from) == who; }, true, true);
}

void group_faults::bridge() {
  const auto who = victim();
  cut([who, by = any()](auto from, auto to) { return (from == who || to == who) && from != by && to != by; }, true,
      true);
}

void group_faults::blind() {
  const bool cuts_log = chance_.chance(1, 2);
  cut([who = victim()](auto from, auto to) { return from == who || to == who; }, cuts_log, !cuts_log);
}

void group_faults::spoil_ways() {
  const auto who = victim();
  const bool is_towards = chance_.chance(1, 2);
  const auto percent = [this] { return static_cast<int>(chance_.between(0, 40)); };
  const group_way bad{span() / 4, span() / 4, percent(), percent(), percent()};
  world_.tell(who, is_towards ? "hears badly" : "is heard badly");
  for (std::size_t other = 0; other < world_.size(); ++other) {
    const auto from = is_towards ? other : who, to = is_towards ? who : other;
    world_.way(from, to) = bad;
    later([this, from, to] {
      world_.way(from, to) = usual_[from * world_.size() + to];
      world_.rewire();
    });
  }
}

// -- disks ------------------------------------------------------------------------------------------------------------

void group_faults::slow_disk() {
  const auto who = chance_.chance(1, 2) ? victim() : any();
  world_.tell(who, "has a disk that hangs");
  world_.machine(who).disk_hangs_until = world_.now() + span();
}

void group_faults::fail_disk() {
  const auto who = victim();
  if (world_.member(who) == nullptr)
    return;
  world_.tell(who, "has a disk that fails, or is full");
  world_.disk(who).fail(chance_.chance(1, 2) ? EIO : ENOSPC);
  later([this, who] {
    world_.crash(who);
    world_.start(who);
  });
}

void group_faults::lose_disk() {
  const auto who = victim();
  if (!world_.master() || !can_do_without({who}))
    return;
  world_.spoil_disk(who, chance_.chance(1, 2));
  restart_later(who);
}

// -- operators --------------------------------------------------------------------------------------------------------

void group_faults::transfer() {
  const auto to = any();
  world_.tell(to, "is to be master");
  world_.ask(victim(), {act::transfer, group_world::name_of(to)});
}

void group_faults::change_vote() {
  do {
    const auto whom = any();
    const bool gets = chance_.chance(1, 2);
    world_.tell(whom, gets ? "is to vote" : "is not to vote");
    world_.ask(victim(), {gets ? act::promote : act::demote, group_world::name_of(whom)});
  } while (chance_.chance(1, 2));
}

// -- the end ----------------------------------------------------------------------------------------------------------

/// By each roster that anybody has.
bool group_faults::can_do_without(const std::set<std::size_t>& outsiders) const {
  const auto is_there = [&](member_id id) {
    return !world_.judge().is_lost(id) &&
           std::ranges::none_of(outsiders, [&](auto each) { return world_.disk(each).durable().owner.id == id; });
  };
  const auto bears = [&](const replicated_log& log) {
    return log.last().index == 0 ||
           (log.members().is_majority(is_there) && log.committed_members().is_majority(is_there));
  };
  for (std::size_t each = 0; each < world_.size(); ++each)
    if (const auto* one = world_.member(each);
        !bears(world_.disk(each).durable().log) || (one != nullptr && !bears(one->core().log())))
      return false;
  return world_.judge().commit() > 1;
}

void group_faults::settle() {
  is_over_ = true;
  chance_ = base::rng{end_seed_};
  world_.tell("no new faults");
  for (std::size_t each = 0; each < usual_.size(); ++each)
    world_.way(each / world_.size(), each % world_.size()) = {usual_[each].delay, usual_[each].jitter};
  for (std::size_t each = 0; each < world_.size(); ++each) {
    if (!world_.disk(each).is_sound())
      world_.crash(each);
    world_.start(each);
  }
  for (auto tries = chance_.between(0, 5); tries > 0; --tries)
    if (const auto [who, is_new] = outsiders_.insert(chance_.chance(1, 2) ? victim() : any());
        is_new && !can_do_without(outsiders_))
      outsiders_.erase(who);
  for (const auto each : outsiders_)
    cast_out(each);
  world_.rewire();
}

/// Dead, with a disk that hangs, deaf, or reached by some.
void group_faults::cast_out(std::size_t who) {
  const auto how = chance_.between(0, 4);
  const auto ways = chance_.next();
  if (how == 0)
    return world_.crash(who);
  if (how == 1) {
    world_.tell(who, "has a disk that hangs for good");
    world_.machine(who).disk_hangs_until = world_.now() + std::chrono::hours{1};
    return;
  }
  cut(
      [&](auto from, auto to) {
        const auto bit = how == 3 ? from + to : from * world_.size() + to;
        return how == 2 ? to == who : (from == who || to == who) && (ways >> bit & 1U) != 0;
      },
      true, true);
}

} // namespace cafnode::chaos
