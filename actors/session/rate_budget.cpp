#include "actors/session/rate_budget.hpp"

#include "actors/orders/trading_thread.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session {

namespace {

// Who waits asks again by himself: not in a hurry, and not so late that turns lie about.
constexpr std::chrono::milliseconds poll_min{5};
constexpr std::chrono::milliseconds poll_max{1000};

constexpr std::int64_t credits_never_held = 1; // so that cancels go on one at a time

bool is_cancel(std::uint8_t endpoints) {
  return endpoints != 0 &&
         (endpoints & ~(venues::endpoint_cancel | venues::endpoint_cancel_batch | venues::endpoint_cancel_stop)) == 0;
}

void divide_rules(const std::vector<venues::rate_rule>& rules, endpoint_budget& cancels, endpoint_budget& others) {
  std::vector<venues::rate_rule> of_cancels;
  std::vector<venues::rate_rule> of_others;
  for (const auto& each : rules)
    (is_cancel(each.endpoints) ? of_cancels : of_others).push_back(each);
  cancels.use(std::move(of_cancels));
  others.use(std::move(of_others));
}

} // namespace

rate_budget::rate_budget(rate_limits limits, base::time_point now)
    : whole_{limits},
      limits_{limits},
      latest_{now},
      matching_{limits.matching, now, credit_pool::lost_after_orders, credits_never_held},
      other_{limits.other, now},
      subscribe_{limits.subscribe, now} {
  CAFNODE_INVARIANT(limits.reserve_percent >= 0 && limits.reserve_percent < 100, "the reserve is 0 to 99 %");
  divide_rules(limits.rules, cancel_endpoints_, endpoints_);
  endpoints_.share(share_, now);
  cancel_endpoints_.share(share_, now);
}

void rate_budget::go_on(const std::optional<refills>& left, std::function<void(const refills&)> keep,
                        base::time_point now) {
  const auto at = latest(now);
  keep_ = std::move(keep);
  if (!left)
    return;
  const auto [matching, other, subscribe] = CAFNODE_MUTANT(spent_forgotten) ? refills{} : *left;
  matching_.refill_for(matching, at);
  other_.refill_for(other, at);
  subscribe_.refill_for(subscribe, at);
}

/// After whatever takes credits.
void rate_budget::note_spent(base::time_point now) {
  if (!keep_)
    return;
  if (const auto left =
          spent_.next({matching_.refills_for(now), other_.refills_for(now), subscribe_.refills_for(now)}, now))
    keep_(*left);
}

void rate_budget::use(rate_limits limits, base::time_point now) {
  CAFNODE_INVARIANT(limits.reserve_percent >= 0 && limits.reserve_percent < 100, "the reserve is 0 to 99 %");
  const auto at = latest(now);
  if (limits.rules.empty())
    limits.rules = whole_.rules;
  divide_rules(limits.rules, cancel_endpoints_, endpoints_);
  whole_ = std::move(limits);
  resize(at);
}

std::int64_t reserve_of(const rate_limits& limits) noexcept {
  const std::int64_t least = limits.reserve_percent > 0 && limits.matching.pool > 1 ? 1 : 0;
  return std::max(least, limits.matching.pool * limits.reserve_percent / 100);
}

rate_limits pools_of(rate_limits whole, std::uint32_t share) noexcept {
  const auto cut = [share](std::int64_t& pool, std::int64_t parts_max) {
    pool = std::max({pool * share / 1000, pool / parts_max, std::int64_t{1}});
  };
  cut(whole.matching.pool, 1000);
  cut(whole.other.pool, 20);    // a set-up
  cut(whole.subscribe.pool, 8); // one call
  return whole;
}

void rate_budget::hold_share(std::uint32_t share, base::time_point until, std::uint32_t floor, base::time_point now,
                             std::optional<cancel_share> cancels, std::optional<order_share> orders) {
  const auto at = latest(now);
  shared_until_ = until;
  leased_ = share;
  floor_ = floor;
  cancels_ = cancels.value_or(cancel_share{share, floor});
  order_share_ = orders.value_or(order_share{share});
  resize(at);
}

std::uint32_t rate_budget::demand(base::time_point now) {
  const auto by_credits = 1000 * whole_.matching.per_second;
  const auto by_rules = endpoint_budget::per_kilosecond(whole_.rules, venues::endpoint_place);
  const auto used = demand_.permille(by_rules != 0 ? std::min(by_rules, by_credits) : by_credits, latest(now));
  const auto full = limits_.matching.pool;
  const bool saves =
      whole_.rules.empty() && !order_share_.sizes_bucket && matching_.available(latest_) < full - full / 10;
  return saves ? std::max(used, std::min<std::uint32_t>(leased_, demand_meter::unhindered_max)) : used;
}

/// A node that is alone sends no orders, so all of `matching` is for its cancels.
void rate_budget::resize(base::time_point now) const {
  is_alone_ = now >= shared_until_;
  share_ = is_alone_ ? floor_ : leased_;
  const auto matching_share = is_alone_ ? std::max(floor_, cancels_.alone) : order_share_.leased;
  limits_ = pools_of(whole_, share_);
  if (is_alone_ || order_share_.sizes_bucket)
    limits_.matching = pools_of(whole_, matching_share).matching;
  endpoints_.share(is_alone_ ? floor_ : order_share_.leased, now, order_share_.rounds_up);
  cancel_endpoints_.share(is_alone_ ? cancels_.alone : cancels_.leased, now, cancels_.rounds_up);
  matching_.resize(limits_.matching, now, std::max(matching_share, 1U));
  other_.resize(limits_.other, now, std::max(share_, 1U));
  subscribe_.resize(limits_.subscribe, now, std::max(share_, 1U));
}

base::time_point rate_budget::latest(base::time_point now) const {
  orders::expect_trading_thread();
  latest_ = std::max(latest_, now);
  if (latest_ >= shared_until_ && !is_alone_)
    resize(latest_);
  return latest_;
}

endpoint_budget& rate_budget::slots_of(std::uint8_t endpoint) const noexcept {
  return is_cancel(endpoint) ? cancel_endpoints_ : endpoints_;
}

bool rate_budget::take_order(base::time_point now) {
  const auto at = latest(now);
  const bool taken = matching_.held_by_lost(at) < limits_.matching.pool && matching_.take(1, at, reserve());
  demand_.count(taken, at);
  note_spent(at);
  return taken;
}

bool rate_budget::take_cancel(base::time_point now) {
  const auto at = latest(now);
  const bool has_rule = cancel_endpoints_.counts({venues::endpoint_cancel});
  if (has_rule)
    matching_.force(1, at);
  const bool taken = has_rule || matching_.take(1, at);
  demand_.count(taken, at);
  note_spent(at);
  return taken;
}

rate_budget::slot_answer rate_budget::take_slot(const charge& what, base::time_point now) {
  auto& slots = slots_of(what.endpoint);
  if (!slots.counts(what))
    return {};
  const auto wait = slots.wait_for(what, latest(now));
  if (wait == base::duration{})
    slots.take(what);
  else if (!is_cancel(what.endpoint))
    demand_.count(false, latest_);
  return {wait == base::duration{}, wait, wait > base::duration{} && slots.waits_for_instrument(what, latest_)};
}

void rate_budget::free_slot(const charge& what, bool was_sent, base::time_point now) {
  auto& slots = slots_of(what.endpoint);
  was_sent ? slots.answered(what, latest(now)) : slots.unsent(what);
}

void rate_budget::free_lost_slot(const charge& what, base::time_point now, base::time_point arrives_by) {
  slots_of(what.endpoint).lost(what, latest(now), arrives_by);
}

void rate_budget::correct(const venues::rate_reported& told, base::time_point now) {
  slots_of(told.endpoint).correct(told, latest(now));
}

void rate_budget::use_rules(std::vector<venues::rate_rule> rules) {
  divide_rules(rules, cancel_endpoints_, endpoints_);
  whole_.rules = std::move(rules);
}

bool rate_budget::take_query(std::int64_t credits, base::time_point now) {
  const bool taken = other_.take(credits, latest(now));
  note_spent(latest_);
  return taken;
}

bool rate_budget::can_spare(std::int64_t credits, base::time_point now) const {
  return other_.available(latest(now)) >= credits + limits_.other.pool / 2;
}

void rate_budget::force(const venues::credits& cost, base::time_point now) {
  const auto at = latest(now);
  matching_.force(cost.matching, at);
  other_.force(cost.other, at);
  subscribe_.force(cost.subscribe, at);
  note_spent(at);
}

void rate_budget::answered(const venues::credits& cost, base::time_point now) {
  const auto at = latest(now);
  matching_.answered(cost.matching, at);
  other_.answered(cost.other, at);
  subscribe_.answered(cost.subscribe, at);
}

void rate_budget::unsent(const venues::credits& cost, base::time_point now) {
  const auto at = latest(now);
  matching_.unsent(cost.matching, at);
  other_.unsent(cost.other, at);
  subscribe_.unsent(cost.subscribe, at);
}

void rate_budget::lost(const venues::credits& cost, base::time_point now) {
  const auto at = latest(now);
  matching_.lost(cost.matching, at);
  other_.lost(cost.other, at);
  subscribe_.lost(cost.subscribe, at);
}

base::duration rate_budget::order_wait(base::time_point now) const {
  const auto at = latest(now);
  return matching_.wait_for(1, at, reserve());
}

bool rate_budget::is_held(base::time_point now) const {
  const auto lost = matching_.held_by_lost(latest(now));
  return lost + reserve() >= limits_.matching.pool;
}

base::duration rate_budget::cancel_wait(base::time_point now) const {
  return cancel_endpoints_.counts({venues::endpoint_cancel}) ? base::duration{} : matching_.wait_for(1, latest(now));
}

base::duration rate_budget::query_wait(std::int64_t credits, base::time_point now) const {
  return other_.wait_for(credits, latest(now));
}

// -- turns ------------------------------------------------------------------------------------------------------------

venues::credits rate_budget::affordable(const venues::credits& cost) const {
  return {0, std::min(cost.other, limits_.other.pool), std::min(cost.subscribe, limits_.subscribe.pool)};
}

rate_budget::ticket rate_budget::enter(standing as, const venues::credits& cost, base::time_point now) {
  const auto which = queue_.enter(as, cost);
  give_turns(latest(now));
  return which;
}

void rate_budget::give_turns(base::time_point now) {
  while (const auto cost = queue_.next()) {
    if (other_.wait_for(cost->other, now) > base::duration::zero() ||
        subscribe_.wait_for(cost->subscribe, now) > base::duration::zero())
      return;
    other_.take(cost->other, now);
    subscribe_.take(cost->subscribe, now);
    queue_.grant_next();
    note_spent(now);
  }
}

rate_budget::turn rate_budget::poll(ticket which, base::time_point now) {
  const auto at = latest(now);
  give_turns(at);
  if (queue_.collect(which))
    return {true, {}};
  return {false, turn_wait(which, at)};
}

/// At the pace at which the ones ahead can be served if they ask for as much as the next one.
base::duration rate_budget::turn_wait(ticket which, base::time_point now) {
  const auto head = queue_.next().value_or(venues::credits{});
  const auto first = std::max(other_.wait_for(head.other, now), subscribe_.wait_for(head.subscribe, now));
  const auto each = std::max(std::chrono::microseconds{head.other * 1'000'000 / limits_.other.per_second},
                             std::chrono::microseconds{head.subscribe * 1'000'000 / limits_.subscribe.per_second});
  const auto ahead = std::min<std::size_t>(queue_.ahead_of(which), 100'000);
  const auto whole = std::min<base::duration>(first, poll_max) + each * static_cast<std::int64_t>(ahead);
  return std::clamp<base::duration>(whole, poll_min, poll_max);
}

void rate_budget::leave(ticket which, const venues::credits& cost, base::time_point now) {
  const auto at = latest(now);
  if (queue_.collect(which)) {
    other_.unsent(cost.other, at);
    subscribe_.unsent(cost.subscribe, at);
  }
  queue_.leave(which);
}

std::size_t rate_budget::waiting() const {
  return queue_.waiting();
}

void rate_budget::carries(std::int64_t more) {
  orders_ += more;
}

base::duration rate_budget::restore_time(std::int64_t query_credits) const {
  constexpr std::chrono::seconds travel{1}; // there and back for the last ones, and the set-up
  const auto asking = std::chrono::milliseconds{1000 * (orders_ + 1) * query_credits / limits_.other.per_second};
  const auto ruled = endpoint_budget::per_kilosecond(whole_.rules, venues::endpoint_place);
  const auto placing = std::chrono::milliseconds{std::max(1000 * (orders_ + reserve()) / limits_.matching.per_second,
                                                          ruled != 0 ? 1'000'000 * orders_ / ruled : 0)};
  const auto of_orders = std::min(share_, order_share_.leased);
  return orders_ == 0
             ? base::duration{}
             : base::duration{travel + asking * 1000 / std::max(share_, 1U) + placing * 1000 / std::max(of_orders, 1U)};
}

void rate_budget::drain(base::time_point now) {
  const auto at = latest(now);
  matching_.drain(at);
  other_.drain(at);
  subscribe_.drain(at);
  note_spent(at);
}

std::int64_t rate_budget::requests_left(venues::endpoint what, base::time_point now) const {
  const auto at = latest(now);
  if (is_alone_) // what is there is for cancels
    return 0;
  return std::max<std::int64_t>(0, std::min(matching_.available(at) - reserve(), endpoints_.free_slots(what, at)));
}

std::int64_t rate_budget::requests_left_of_all(venues::endpoint what, base::time_point now) const {
  const auto left = requests_left(what, now);
  return left * 1000 / std::max(order_share_.sizes_bucket ? order_share_.leased : leased_, 1U);
}

std::int64_t rate_budget::used_permille(base::time_point now) const {
  const auto at = latest(now);
  const auto spent = limits_.matching.pool - matching_.available(at);
  const auto of_bucket = 1000 * spent / std::max<std::int64_t>(1, limits_.matching.pool - reserve());
  const auto of_rules = endpoints_.used_permille(venues::endpoint_place | venues::endpoint_edit, at);
  return std::min<std::int64_t>(1000, std::max(of_bucket, of_rules));
}

std::int64_t rate_budget::matching_left(base::time_point now) const {
  return std::max<std::int64_t>(0, matching_.available(latest(now)));
}

std::int64_t rate_budget::credits_left(base::time_point now) const {
  return std::max<std::int64_t>(0, other_.available(latest(now)));
}

} // namespace cafnode::session
