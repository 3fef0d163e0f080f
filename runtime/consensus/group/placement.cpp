#include "runtime/consensus/group/placement.hpp"

namespace cafnode::consensus {

namespace {

constexpr std::size_t misplaced = voters_max;

/// How many other voters its region has; less is better.
std::size_t crowding(const placement& wanted, const roster& all, const seat& one) {
  if (!wanted.metro.empty())
    return one.region == wanted.metro ? 0 : misplaced;
  return static_cast<std::size_t>(std::ranges::count_if(
      all.seats, [&one](const seat& each) { return each.votes() && each.id != one.id && each.region == one.region; }));
}

const seat* best_learner(const placement& wanted, const roster& all, const std::function<bool(member_id)>& is_ready) {
  const seat* best = nullptr;
  for (const auto& each : all.seats)
    if (!each.votes() && is_ready(each.id) &&
        crowding(wanted, all, each) < (best == nullptr ? misplaced : crowding(wanted, all, *best)))
      best = &each;
  return best;
}

const seat* worst_voter(const placement& wanted, const roster& all, const roster_facts& facts) {
  const auto badness = [&](const seat& one) { return std::pair{crowding(wanted, all, one), !facts.keeps_up(one.id)}; };
  const seat* worst = nullptr;
  for (const auto& each : all.seats)
    if (each.votes() && each.id != facts.master && (worst == nullptr || badness(each) >= badness(*worst)))
      worst = &each;
  return worst;
}

/// A vote moves by being given before it is taken.
std::optional<roster> better_placed(const placement& wanted, const roster& now, const roster_facts& facts) {
  const auto* worst = worst_voter(wanted, now, facts);
  if (now.voters() > wanted.voters && worst != nullptr)
    return now.with(worst->id, suffrage::learner);
  const auto* best = best_learner(wanted, now, facts.keeps_up);
  if (best != nullptr && (now.voters() < wanted.voters ||
                          (worst != nullptr && crowding(wanted, now, *best) < crowding(wanted, now, *worst))))
    return now.with(best->id, suffrage::voter);
  return std::nullopt;
}

/// Nobody begins with a vote, not even in the place of who had one.
roster with_newcomer(const roster& now, seat one) {
  const auto* before = now.find(one.node);
  auto next = before == nullptr ? now : now.without(before->id);
  one.has = before == nullptr || before->has == suffrage::learner ? suffrage::learner : suffrage::staging;
  next.seats.push_back(std::move(one));
  return next;
}

} // namespace

std::string placement::text() const {
  return std::to_string(voters) + (voters == 1 ? " voter, " : " voters, ") +
         (metro.empty() ? "spread" : "metro " + metro);
}

std::optional<roster> first_roster(const placement& wanted, std::vector<seat> nodes) {
  roster all{std::move(nodes)};
  while (all.voters() < wanted.voters) {
    const auto* next = best_learner(wanted, all, [](member_id) { return true; });
    if (next == nullptr)
      return std::nullopt;
    all = all.with(next->id, suffrage::voter);
  }
  return all;
}

std::vector<roster> next_rosters(const placement& wanted, const roster& now, const roster_facts& facts) {
  std::vector<roster> steps;
  for (const auto& each : now.seats) {
    if (each.has == suffrage::staging && facts.keeps_up(each.id))
      steps.push_back(now.with(each.id, suffrage::voter));
    if (each.id != facts.master && std::ranges::count(facts.forgotten, each.node) != 0)
      steps.push_back(now.without(each.id));
  }
  for (const auto& each : facts.present)
    if (now.find(each.id) == nullptr)
      steps.push_back(with_newcomer(now, each));
    else if (now.find(each.id)->region != each.region)
      std::ranges::find(steps.emplace_back(now).seats, each.id, &seat::id)->region = each.region;
  if (auto next = now.is_by_hand ? std::nullopt : better_placed(wanted, now, facts))
    steps.push_back(std::move(*next));
  return steps;
}

} // namespace cafnode::consensus
