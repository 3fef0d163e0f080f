#include "actors/session/endpoint_budget.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <limits>

namespace cafnode::session {

namespace {

/// The exchange's window may be a little longer by our clock.
constexpr std::chrono::milliseconds window_margin{10};

/// Nobody can wait for all of a window that is longer than this.
constexpr std::chrono::seconds short_window_max{2};
constexpr std::chrono::milliseconds growth_step{50};

void drop_free(std::deque<base::time_point>& free_at, base::time_point now) {
  while (!free_at.empty() && free_at.front() <= now)
    free_at.pop_front();
}

/// Slots of lost requests are free later than those of answered ones.
void add_in_order(std::deque<base::time_point>& free_at, base::time_point at) {
  if (free_at.empty() || free_at.back() <= at)
    free_at.push_back(at);
  else
    free_at.insert(std::ranges::upper_bound(free_at, at), at);
}

} // namespace

template<class Act>
void endpoint_budget::for_each(const charge& what, Act act) {
  for (auto& each : rules_)
    if ((each.rule.endpoints & what.endpoint) != 0)
      act(each, each.windows[std::string{each.rule.per_instrument ? what.instrument : std::string_view{}}]);
}

void endpoint_budget::use(std::vector<venues::rate_rule> rules) {
  rules_.resize(rules.size());
  for (std::size_t i = 0; i < rules.size(); ++i) {
    if (rules_[i].rule.endpoints != rules[i].endpoints || rules_[i].rule.per_instrument != rules[i].per_instrument)
      rules_[i] = {};
    rules_[i].rule = rules[i];
  }
}

void endpoint_budget::share(std::uint32_t permille, base::time_point now, bool rounds_up) {
  rounds_up_ = rounds_up;
  if (permille > share_) {
    const auto is_settled = [&](const rule_state& each) { return now >= grown_at_ + each.rule.window; };
    share_before_ = !growth_awaits_answer_ && std::ranges::all_of(rules_, is_settled) ? share_ : share_before_;
    grown_at_ = now;
    growth_awaits_answer_ = has_unanswered_cancels();
  }
  share_ = permille;
  share_before_ = std::min(share_before_, share_);
  for (auto& each : rules_)
    each.told_share = std::min(each.told_share, share_);
}

bool endpoint_budget::has_unanswered_cancels() const {
  return std::ranges::any_of(rules_, [](const rule_state& state) {
    return (state.rule.endpoints & venues::endpoint_cancel) != 0 &&
           std::ranges::any_of(state.windows, [](const auto& held) { return held.second.unanswered != 0; });
  });
}

bool endpoint_budget::counts(const charge& what) const noexcept {
  return std::ranges::any_of(rules_,
                             [&](const rule_state& each) { return (each.rule.endpoints & what.endpoint) != 0; });
}

std::int64_t endpoint_budget::slots(const rule_state& of, base::time_point now) const noexcept {
  const auto limit = of.told_limit != 0 ? std::min(of.rule.limit, of.told_limit) : of.rule.limit;
  std::int64_t usable = share_;
  if (now < grown_at_ + of.rule.window) {
    usable = std::max(share_before_, of.told_share);
    if (of.rule.window > short_window_max)
      usable += (share_ - usable) * (now - grown_at_) / of.rule.window;
  }
  const auto slots_of = [&](std::int64_t permille) {
    return std::max<std::int64_t>(1, (limit * permille + (rounds_up_ ? 999 : 0)) / 1000);
  };
  return growth_awaits_answer_ ? std::min(slots_of(usable), slots_of(share_before_) + 1) : slots_of(usable);
}

base::duration endpoint_budget::wait_for(const rule_state& rule, window& held, std::int64_t room,
                                         base::time_point now) const {
  drop_free(held.free_at, now);
  const auto over = held.unanswered + std::ssize(held.free_at) + room - 1 - slots(rule, now);
  if (over < 0 || CAFNODE_MUTANT(endpoint_limit_ignored))
    return {};
  auto free = over < std::ssize(held.free_at) ? held.free_at[static_cast<std::size_t>(over)] : now + rule.rule.window;
  if (const auto grows = grown_at_ + rule.rule.window; now < grows)
    free = std::min(free, rule.rule.window > short_window_max && rule.told_share < share_ ? now + growth_step : grows);
  return free - now;
}

base::duration endpoint_budget::wait_for(const charge& what, base::time_point now) {
  base::duration longest{};
  for_each(what, [&](const rule_state& rule, window& held) {
    longest = std::max(longest, wait_for(rule, held, what.room, now));
  });
  return longest;
}

bool endpoint_budget::waits_for_instrument(const charge& what, base::time_point now) {
  bool own_is_full = false;
  bool common_is_full = false;
  for_each(what, [&](const rule_state& rule, window& held) {
    if (wait_for(rule, held, what.room, now) > base::duration{})
      (rule.rule.per_instrument || (rule.rule.endpoints & venues::stop_endpoints) != 0 ? own_is_full : common_is_full) =
          true;
  });
  return own_is_full && !common_is_full;
}

std::int64_t endpoint_budget::most_held(const rule_state& of, base::time_point now) {
  std::int64_t most = 0;
  for (const auto& [instrument, held] : of.windows) {
    const std::int64_t waiting = held.free_at.end() - std::ranges::upper_bound(held.free_at, now);
    most = std::max(most, held.unanswered + waiting);
  }
  return most;
}

std::int64_t endpoint_budget::free_slots(venues::endpoint what, base::time_point now) const {
  auto least = std::numeric_limits<std::int64_t>::max();
  for (const auto& each : rules_)
    if ((each.rule.endpoints & what) != 0)
      least = std::min(least, slots(each, now) - most_held(each, now));
  return least;
}

std::int64_t endpoint_budget::used_permille(std::uint8_t endpoints, base::time_point now) const {
  std::int64_t most = 0;
  for (const auto& each : rules_)
    if ((each.rule.endpoints & endpoints) != 0)
      most = std::max(most, 1000 * most_held(each, now) / slots(each, now));
  return most;
}

void endpoint_budget::take(const charge& what) {
  for_each(what, [](const rule_state&, window& held) { ++held.unanswered; });
}

void endpoint_budget::unsent(const charge& what) {
  for_each(what, [](const rule_state&, window& held) { held.unanswered -= held.unanswered > 0 ? 1 : 0; });
}

void endpoint_budget::answered(const charge& what, base::time_point now) {
  end_stall(now);
  count_arrival(what, now, now);
}

/// The exchange may have taken all that a stall held back just before this answer, from both nodes.
void endpoint_budget::end_stall(base::time_point now) {
  if (!std::exchange(growth_awaits_answer_, false))
    return;
  grown_at_ = now;
  for (auto& each : rules_)
    for (auto& [instrument, held] : each.windows)
      for (auto left = std::min(std::exchange(held.stalled, 0), each.rule.limit); left > 0; --left)
        add_in_order(held.free_at, now + each.rule.window + window_margin);
}

void endpoint_budget::lost(const charge& what, base::time_point now, base::time_point arrives_by) {
  if (growth_awaits_answer_ && (what.endpoint & venues::endpoint_cancel) != 0)
    for_each(what, [](const rule_state&, window& held) { ++held.stalled; });
  count_arrival(what, now, arrives_by);
}

void endpoint_budget::count_arrival(const charge& what, base::time_point now, base::time_point arrives_by) {
  unsent(what);
  for_each(what, [&](const rule_state& rule, window& held) {
    const auto counts_for = rule.rule.window + window_margin;
    const auto overdue = [&] { return held.free_at.end() - std::ranges::upper_bound(held.free_at, now + counts_for); };
    const bool is_held = arrives_by > now && overdue() + 1 < slots(rule, now) && !CAFNODE_MUTANT(lost_order_frees_slot);
    add_in_order(held.free_at, (is_held ? arrives_by : now) + counts_for);
  });
  for (auto& each : rules_)
    std::erase_if(each.windows, [now](const auto& one) {
      return one.second.unanswered == 0 && one.second.stalled == 0 &&
             (one.second.free_at.empty() || one.second.free_at.back() <= now);
    });
}

void endpoint_budget::correct(const venues::rate_reported& told, base::time_point now) {
  bool is_first = true; // the narrowest rule comes first, and is the one that an exchange speaks of
  for_each({told.endpoint, told.instrument}, [&](rule_state& rule, window& held) {
    const bool has_window = told.window.count() != 0;
    if ((has_window && told.window != rule.rule.window) || !std::exchange(is_first, false))
      return;
    rule.told_share = has_window ? share_ : rule.told_share;
    rule.told_limit = told.limit > 0 ? told.limit : rule.told_limit;
    drop_free(held.free_at, now);
    const auto free = slots(rule, now) - held.unanswered - std::ssize(held.free_at);
    for (auto used = free - std::max<std::int64_t>(told.remaining, 0); used > 0; --used)
      add_in_order(held.free_at, now + rule.rule.window + window_margin);
  });
}

std::int64_t endpoint_budget::per_kilosecond(const std::vector<venues::rate_rule>& rules, venues::endpoint what) {
  std::int64_t least = 0;
  for (const auto& each : rules)
    if (const auto rate = each.limit * 1'000'000 / each.window.count(); (each.endpoints & what) != 0)
      least = least == 0 ? rate : std::min(least, rate);
  return least;
}

} // namespace cafnode::session
