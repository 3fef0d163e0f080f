#include "actors/risk/exit_watch.hpp"

#include "actors/orders/stop_rules.hpp"
#include "actors/risk/closing_rules.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::risk {

namespace {

using base::numeric;

std::string scope_of_holder(const pool_holdings& pool, const std::string& key) {
  return key.empty() ? pool_scope(pool.name) : key_scope(key);
}

std::string holder_text(const pool_holdings& pool, const held_order& order) {
  return position_name(order.instrument, pool.name) + (order.key.empty() ? "" : " of the key " + order.key);
}

bool is_stop_loss(const held_order& order) {
  return order.trigger && order.trigger->kind == venues::stop_kind::stop_loss;
}

/// Gives each wanted exit of the pool with what it may close, which is none if nobody else holds that side: then the
/// exchange cuts it in time. A holder's stop-losses share its position, the nearest first. So do its other exits,
/// the oldest first.
std::vector<std::pair<const held_order*, std::optional<numeric>>> exits_of(const holdings& held,
                                                                           const pool_holdings& pool) {
  std::vector<std::pair<const held_order*, std::optional<numeric>>> exits;
  for (const auto& order : pool.orders)
    if (order.is_exit && order.is_wanted && !pool.is_retired)
      exits.emplace_back(&order, std::nullopt);
  std::ranges::stable_sort(exits, {}, [](const auto& exit) {
    const auto& order = *exit.first;
    return std::pair{is_stop_loss(order) ? -closable(order.trigger->price, order.side) : numeric{}, order.placed_ms};
  });
  std::map<std::tuple<std::string_view, std::string_view, venues::side, bool>, numeric> taken;
  std::set<std::pair<std::string_view, bool>> counted; // the two of a pair share one amount
  for (auto& [exit, share] : exits) {
    orders::side_holders holders{exit->key, exit->side};
    holders.add({}, pool.outside_size(exit->instrument));
    for (const auto& other : held.pools)
      for (auto row = other.sizes.lower_bound({exit->instrument, {}});
           other.account == pool.account && row != other.sizes.end() && row->first.first == exit->instrument; ++row)
        holders.add(row->first.second, row->second);
    // An exit that was only found at the exchange may be any key's.
    if (!holders.do_others_hold() || (exit->key.empty() && !exit->is_by_operator))
      continue;
    auto& by_others = taken[{exit->key, exit->instrument, exit->side, is_stop_loss(*exit)}];
    const bool is_second = counted.contains({exit->partner, is_stop_loss(*exit)});
    share = is_second ? holders.own() : std::max(numeric{}, holders.own() - by_others);
    if (!is_second && counted.emplace(exit->name, is_stop_loss(*exit)).second)
      by_others += exit->amount;
  }
  return exits;
}

bool has_other_size(const pool_holdings& pool, const held_order& exit) {
  return exit.follows_position && !exit.has_fired &&
         exit.amount != closable(pool.size_of(exit.instrument, exit.key), exit.side);
}

/// The key's own orders that trade before the market gets to this stop, as the entry for which it waits.
numeric entries_before(const pool_holdings& pool, const held_order& stop) {
  numeric sum;
  for (const auto& order : pool.orders)
    if (order.key == stop.key && order.instrument == stop.instrument && order.side != stop.side && !order.is_exit &&
        (!order.price || (is_stop_loss(stop) && !order.trigger &&
                          closable(*order.price - stop.trigger->price, stop.side) >= numeric{})))
      sum += order.amount;
  return sum;
}

/// A row that is a guess, or that an operator is just setting, must not cost a position its stop.
bool is_size_sure(const holdings& held, const pool_holdings& pool, const held_order& exit) {
  const auto* entry = held.rules->positions().find(key_scope(exit.key), pool.name, exit.instrument);
  if (entry == nullptr || entry->cause != position_cause::set)
    return entry == nullptr || entry->is_certain;
  return closable(pool.keyless_size(exit.instrument) + pool.outside_size(exit.instrument), exit.side) <= numeric{};
}

/// Newer stops close as much as the lost one, or all stops together close the position.
bool is_replaced(const pool_holdings& pool, const failed_stop& lost) {
  const auto& order = lost.order;
  numeric newer;
  numeric all;
  for (const auto& other : pool.orders)
    if (other.is_stop && other.key == order.key && other.instrument == order.instrument && other.side == order.side &&
        is_stop_loss(other) == is_stop_loss(order)) {
      all += other.amount;
      newer += other.placed_ms > lost.ended_ms ? other.amount : numeric{};
    }
  return !order.has_fired && newer > numeric{} &&
         (newer >= order.amount || all >= closable(pool.size_of(order.instrument, order.key), order.side));
}

} // namespace

struct exit_watch::turn {
  const holdings& held;
  const mark_source& marks;
  const fill_source& fills;
  base::moment at;
  step result{};
  std::map<std::string, base::time_point> since{};
  std::map<std::string, base::time_point> asked{};
  std::map<std::string, failure_state> failures{};
  std::map<std::string, std::optional<numeric>> coverages{};
  std::vector<alert_condition> alerts{};

  void raise(const pool_holdings& pool, const held_order& order, const std::string& text, std::string remedy = {}) {
    const auto holder = holder_text(pool, order);
    if (std::ranges::count(alerts, holder, &alert_condition::part) == 0)
      alerts.push_back({happened::protection_missing,
                        scope_of_holder(pool, order.key),
                        holder + " " + text,
                        {},
                        pool.is_here,
                        holder,
                        std::move(remedy)});
  }
};

bool exit_watch::needs_all_orders(const holdings& held) {
  return std::ranges::any_of(held.pools, [&](const pool_holdings& pool) {
    return std::ranges::any_of(exits_of(held, pool), [&](const auto& exit) {
      return exit.second.value_or(exit.first->amount) < exit.first->amount || has_other_size(pool, *exit.first);
    });
  });
}

bool exit_watch::has_lasted(turn& now, const std::string& name, base::duration span) {
  const auto* since = entry_of(since_, name);
  return now.at.steady - (now.since[name] = since != nullptr ? *since : now.at.steady) >= span;
}

bool exit_watch::is_due(turn& now, const std::string& name) {
  const auto* asked = entry_of(asked_, name);
  const bool is_due = asked == nullptr || now.at.steady - *asked >= asked_again_after;
  now.asked[name] = is_due ? now.at.steady : *asked;
  return is_due;
}

exit_watch::step exit_watch::next(const holdings& held, const mark_source& marks, const fill_source& fills,
                                  base::moment now) {
  turn made{held, marks, fills, now};
  has_work_ = false;
  for (const auto& pool : held.pools) {
    if (pool.is_retired)
      continue;
    for (const auto& stop : pool.failed_stops)
      look_at_failure(made, pool, stop);
    for (const auto& [exit, share] : exits_of(held, pool))
      look_at_exit(made, pool, *exit, share);
    look_at_coverage(made, pool);
  }
  made.result.alerts = alerts_.next(std::move(made.alerts), now.steady);
  since_ = std::move(made.since);
  asked_ = std::move(made.asked);
  failures_ = std::move(made.failures);
  coverages_ = std::move(made.coverages);
  return std::move(made.result);
}

void exit_watch::continue_stop(turn& now, const pool_holdings& pool, const held_order& stop) {
  const auto size = closable(pool.size_of(stop.instrument, stop.key), stop.side);
  stop_rest rest{.stop = stop.name,
                 .pool = pool.name,
                 .key = stop.key,
                 .instrument = stop.instrument,
                 .side = stop.side,
                 .amount = stop.follows_position ? size : std::min(stop.amount, size),
                 .opened_ms = opening_ms(now.held, pool, {stop.instrument, stop.key}),
                 .label = stop.label,
                 .traded = stop.traded,
                 .partner = stop.partner};
  if (size > numeric{} && !now.held.rules->stop_targets().contains(rest.name()) && is_due(now, "rest " + rest.name()))
    now.result.rests.push_back(std::move(rest));
}

/// It goes by the position and the market, since an exchange's reason can mean several things.
void exit_watch::look_at_failure(turn& now, const pool_holdings& pool, const failed_stop& stop) {
  const auto& order = stop.order;
  const auto name = stop_rest{order.name, pool.name}.name();
  const auto* known = entry_of(failures_, name);
  const auto* row = entry_of(pool.profits.rows, holder_name{order.instrument, order.key});
  const auto age = std::chrono::milliseconds{base::to_unix_ms(now.at.wall) - stop.ended_ms};
  const auto before = known != nullptr ? *known : failure_state::waiting;
  // The fill of an entry can be known later than the end of its stop, or come a moment after it.
  const std::chrono::milliseconds opened_after{row != nullptr ? row->since_ms - stop.ended_ms : 0};
  const bool is_open = closable(pool.size_of(order.instrument, order.key), order.side) > numeric{};
  const auto of_account = account_size(now.held, pool.account, order.instrument) + pool.outside_size(order.instrument);
  const bool is_settled = before == failure_state::unguarded
                              ? !is_open
                              : opened_after > missing_max ||
                                    (stop.is_filled && (!is_open || closable(of_account, order.side) > numeric{}));
  const bool is_dismissed = before == failure_state::dismissed || is_replaced(pool, stop) || is_settled ||
                            now.held.rules->stop_targets().contains(name);
  now.failures[name] = is_dismissed ? failure_state::dismissed : is_open ? failure_state::unguarded : before;
  if (is_dismissed || !is_open)
    return;
  has_work_ = true;
  const bool is_passed = may_have_fired(order, now.marks(pool.exchange, order.instrument).value_or(numeric{}));
  // A stop with a limit keeps its limit, nobody fights a person's cancel, and a later position may be meant to stay.
  if (is_passed && !order.price && !stop.is_by_person && opened_after.count() <= 0 && age < failure_age_max &&
      !CAFNODE_MUTANT(stop_rest_left))
    continue_stop(now, pool, order);
  else if (is_stop_loss(order) &&
           has_lasted(now, "failed " + name,
                      stop.is_by_person ? base::duration{orders::cancel_logged_within} : settles_in))
    now.raise(pool, order,
              fmt::format("has lost its stop {}, which {}", order.name,
                          stop.is_by_person ? "was cancelled at the exchange" : "has ended (" + stop.reason + ")"),
              ": place a new one, close the position, or cancel that stop to do without it");
}

void exit_watch::look_at_exit(turn& now, const pool_holdings& pool, const held_order& exit,
                              std::optional<numeric> share) {
  has_work_ = true;
  const auto name = stop_rest{exit.name, pool.name}.name();
  const auto size = closable(pool.size_of(exit.instrument, exit.key), exit.side);
  // Not every exchange pushes the failure of a stop. One that goes by the last price may rightly wait.
  if (exit.stops_loss && size > numeric{} &&
      may_have_fired(exit, now.marks(pool.exchange, exit.instrument).value_or(numeric{})) &&
      has_lasted(now, "passed " + name, settles_in) && !has_lasted(now, "passed " + name, missing_max) &&
      is_due(now, "look up " + name))
    now.result.silent.push_back({pool.name, exit.name});
  if (exit.is_stop)
    look_after_close(now, pool, exit);
  if (exit.is_stalled && has_lasted(now, "stalled " + name, settles_in))
    continue_stop(now, pool, exit);
  else if (exit.is_stop && is_stop_loss(exit) && size > numeric{} && (exit.has_fired || !exit.stops_loss) &&
           has_lasted(now, "away " + name, missing_max))
    now.raise(pool, exit,
              fmt::format("is not guarded: its stop {} {}", exit.name,
                          exit.has_fired ? "has fired, and rests at its limit" : "is not at the exchange"));
  const bool is_large = share && *share < exit.amount;
  if (!(is_large || has_other_size(pool, exit)) || !pool.is_complete || CAFNODE_MUTANT(exit_not_trimmed))
    return;
  if (now.held.rules->unconfirmed_past() != nullptr) // positions from the past must not cost anybody a stop
    return;
  const auto entries = entries_before(pool, exit);
  const auto own =
      exit.follows_position ? std::clamp(size, numeric{}, share.value_or(size.magnitude())) : share.value_or(numeric{});
  auto wanted = exit.follows_position && own > exit.amount ? own : std::min(exit.amount, own + entries);
  if (const auto* listed = pool.rules_of(exit.instrument)) {
    wanted = wanted.rounded_to(listed->amount_step, base::rounding::toward_zero);
    wanted = wanted < least_order(*listed) ? numeric{} : wanted;
  }
  const bool may_shrink =
      wanted < exit.amount && is_size_sure(now.held, pool, exit) && has_lasted(now, "large " + name, settles_in);
  if ((wanted > exit.amount || may_shrink) && (wanted.is_zero() || exit.rests) && is_due(now, "resize " + name))
    now.result.resizes.push_back(
        {pool.name, exit.name, wanted.is_zero() ? std::nullopt : std::optional{exit.filled + wanted}});
}

/// A stop waits for the next position while an entry rests, and that position must not rely on one that has gone.
void exit_watch::look_after_close(turn& now, const pool_holdings& pool, const held_order& stop) {
  const auto name = stop_rest{stop.name, pool.name}.name();
  const bool is_open = closable(pool.size_of(stop.instrument, stop.key), stop.side) > numeric{};
  if (is_open)
    now.since["open " + name] = now.at.steady;
  const bool has_closed = since_.contains("closed " + name) || (!is_open && since_.contains("open " + name));
  if (has_closed && has_lasted(now, "closed " + name, ends_after_close)) {
    now.since.erase("closed " + name);
    now.result.silent.push_back({pool.name, stop.name, true});
  }
}

/// A stop for a part of a position is no fault. A position that has grown beyond the stops for all of it is one.
void exit_watch::look_at_coverage(turn& now, const pool_holdings& pool) {
  std::map<std::pair<std::string, venues::side>, std::pair<const held_order*, numeric>> sums; // with the newest stop
  for (const auto& order : pool.orders)
    if (order.is_stop && is_stop_loss(order)) {
      auto& [newest, amount] = sums[{holder_text(pool, order), order.side}];
      newest = newest == nullptr || order.placed_ms > newest->placed_ms ? &order : newest;
      amount += order.amount;
    }
  for (const auto& [position, sum] : sums) {
    const auto& [stop, amount] = sum;
    const auto name = position.first + (position.second == venues::side::sell ? " long" : " short");
    const auto size = closable(pool.size_of(stop->instrument, stop->key), stop->side);
    const auto* before = entry_of(coverages_, name);
    // Stops that have shrunk are what their holder has asked for. After a restart, only the fills tell of the past.
    const bool has_covered =
        size <= amount ||
        (before != nullptr
             ? *before && amount >= **before
             : size - closable(now.fills(pool.name, {stop->instrument, stop->key}, stop->placed_ms), stop->side) <=
                   amount);
    now.coverages[name] = has_covered ? std::optional{amount} : std::nullopt;
    if (has_covered && size > amount && has_lasted(now, "outgrown " + name, missing_max))
      now.raise(pool, *stop,
                fmt::format("has grown to {}, and its stops close {}", size.to_string(), amount.to_string()));
  }
}

} // namespace cafnode::risk
