#include "actors/risk/key_planner.hpp"

#include "actors/orders/ledger.hpp"
#include "actors/risk/holder_fence.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

namespace cafnode::risk {

namespace {

/// By so much that the noise of the probes does not move a program to and fro.
bool is_clearly_nearer(const host_standing& host, const host_standing& than) {
  constexpr std::uint64_t gain_min_us = 10'000;
  return host.round_trip_us && than.round_trip_us &&
         std::uint64_t{*host.round_trip_us} * 3 / 2 + gain_min_us < *than.round_trip_us;
}

/// Empty: the holder is placed well enough.
std::string why_better(std::string_view node, const host_standing& host, const host_standing& holder) {
  if (host.is_leaving)
    return {};
  if (holder.is_leaving)
    return "its node is drained";
  if (host.is_home && !holder.is_home)
    return fmt::format("{} has the home of its pool", node);
  return !holder.is_home && is_clearly_nearer(host, holder) ? fmt::format("{} is nearer to the exchange", node) : "";
}

/// A host whose copy keeps failing as the holder would otherwise take the quotes off the book again and again.
base::duration recall_wait(std::uint32_t failed_turns) {
  constexpr std::uint32_t steps_max = 4;
  return key_planner::recall_after * (1U << (3 * std::min(std::max(failed_turns, 1U) - 1, steps_max)));
}

} // namespace

struct key_planner::key_round {
  const rule_book& rules;
  const key_surroundings& around;
  const std::string& key;
  const key_line& line;
  base::time_point now;

  [[nodiscard]] base::duration unheard_for(const strategy_lease& lease) const {
    auto least = base::duration::max();
    for (const auto& node : lease.holders)
      least = std::min(least, around.unheard_for(node));
    return lease.is_orphan ? base::duration::max() : least;
  }

  /// A copy that a user has started is taken to be beside the node at which it waits.
  [[nodiscard]] std::string place_of(const strategy_lease& lease) const {
    const auto host = line.host_of(lease.session);
    return host.empty() ? lease.holders.back() : std::string{host};
  }

  [[nodiscard]] std::uint32_t failed_turns(const strategy_lease& lease) const {
    const auto* host = entry_of(line.hosts, line.host_of(lease.session));
    return host != nullptr ? host->failed_turns : 0;
  }

  /// The best placed among the waiting copies that are heard, and of equals the first. Null: there is none.
  [[nodiscard]] const strategy_lease* successor() const {
    const strategy_lease* best = nullptr;
    const auto rank = [this](const strategy_lease& lease) {
      const auto host = around.standing_of(key, place_of(lease));
      // One failure may be a kill, or bad luck.
      return std::tuple{host.is_leaving, std::max(failed_turns(lease), 1U), !host.is_home,
                        host.round_trip_us.value_or(std::numeric_limits<std::uint32_t>::max())};
    };
    for (const auto& [number, lease] : rules.leases())
      if (lease.key == key && number != line.lease && unheard_for(lease) == base::duration{} &&
          (best == nullptr || rank(lease) < rank(*best)))
        best = &lease;
    return best;
  }

  [[nodiscard]] command::end_key_lease ending(std::string why) const {
    return {key, line.last_holder, rules.leases().at(line.lease).holders, std::move(why)};
  }
};

std::vector<command::any> key_planner::decide(const rule_book& rules, const key_surroundings& around,
                                              base::time_point now) {
  std::erase_if(times_, [&rules](const auto& times) { return !rules.lines().contains(times.first); });
  std::vector<command::any> commands;
  for (const auto& [key, line] : rules.lines()) {
    auto& times = times_[key];
    if (times.last_holder != line.last_holder)
      times = {.last_holder = line.last_holder};
    const key_round round{rules, around, key, line, now};
    if (auto decided = line.holder == 0 ? fill_vacancy(round, times) : review_holder(round, times))
      commands.push_back(std::move(*decided));
  }
  return commands;
}

std::optional<command::any> key_planner::fill_vacancy(const key_round& round, key_times& times) {
  const auto& line = round.line;
  times.unheld_since = times.unheld_since.value_or(round.now);
  const auto unheld_for = round.now - *times.unheld_since;
  const auto* successor = round.successor();
  if (successor == nullptr && line.is_passing())
    return round.ending("it has left, and no copy has taken its orders over");
  // A node cancels without the log, so orders pass only when no node would still obey their last holder.
  if (const auto& unaware = round.around.unaware_nodes;
      line.is_passing() && !unaware.empty() && !CAFNODE_MUTANT(orders_passed_behind_a_node)) {
    if (std::max(unheld_for, round.around.unheard_for(unaware.front())) < lost_after)
      return std::nullopt;
    return round.ending(fmt::format("it has left while {} was not heard", unaware.front()));
  }
  if (successor != nullptr && (line.last_holder == 0 || unheld_for >= quiet_wait_max ||
                               round.around.is_quiet(round.key) || CAFNODE_MUTANT(key_passed_at_once)))
    return command::pass_key{round.key, successor->session, line.last_holder};
  const std::chrono::milliseconds patience{round.rules.keys().at(round.key).successor_within_ms};
  if (line.is_deserted && unheld_for >= patience)
    return command::desert_key{round.key, line.last_holder};
  return std::nullopt;
}

std::optional<command::any> key_planner::review_holder(const key_round& round, key_times& times) {
  const auto& line = round.line;
  const auto& held = round.rules.leases().at(line.lease);
  const auto* successor = round.successor();
  if (successor != nullptr && round.unheard_for(held) >= lost_after && !CAFNODE_MUTANT(lost_holder_kept))
    return round.ending("its node was lost, and another copy waits");
  // Only a runner can stop a holder, and start it again.
  const auto* host = entry_of(line.hosts, line.host_of(held.session));
  if (successor == nullptr || host == nullptr || !host->is_offered || !line.why_recalled.empty()) {
    times.better_session.clear();
    return std::nullopt;
  }
  const auto place = round.place_of(*successor);
  const auto own = round.around.standing_of(round.key, round.place_of(held));
  auto why = why_better(place, round.around.standing_of(round.key, place), own);
  if (const auto better = why.empty() ? "" : successor->session; std::exchange(times.better_session, better) != better)
    times.better_since = round.now;
  if (why.empty() || round.around.unheard_for(round.place_of(held)) != base::duration{} ||
      (!own.is_leaving && round.now - times.better_since < recall_wait(round.failed_turns(*successor))))
    return std::nullopt;
  return command::recall_holder{round.key, line.holder, std::move(why)};
}

bool has_request_under_way(const orders::ledger& ledger, std::string_view key, std::int64_t exchange_ms) {
  const auto may_arrive = [exchange_ms](std::int64_t deadline_ms) {
    return deadline_ms == 0 || deadline_ms >= exchange_ms;
  };
  return std::ranges::any_of(ledger.live_of(key), [&](const orders::intent* order) {
    const auto& attempt = order->latest();
    if (orders::wants_again(*order) && !order->asked.is_protective) // it may have terms that the exchange has not seen
      return true;
    if (attempt.is_over())
      return false;
    if (!attempt.is_known()) // it is sent again if it has not arrived
      return order->is_wanted || attempt.standing == orders::standing::asked || may_arrive(attempt.valid_until_ms);
    // An exchange that has acknowledged a request may carry it out after its deadline, and the stream then tells.
    const bool is_only_acknowledged = attempt.report.updated_ms == 0;
    const bool is_cancelled_by_user = !order->is_wanted && order->note.empty();
    const bool awaits_edit = attempt.standing == orders::standing::open && !attempt.has_unknown_edit();
    return is_only_acknowledged || is_cancelled_by_user ||
           (attempt.edit && (awaits_edit || may_arrive(attempt.edit->valid_until_ms)));
  });
}

} // namespace cafnode::risk
