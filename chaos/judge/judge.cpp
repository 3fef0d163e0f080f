#include "chaos/judge/judge.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/conduct_rules.hpp"
#include "chaos/judge/order_tale.hpp"
#include "chaos/judge/rollback_rules.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/judge/signal_rules.hpp"
#include "chaos/judge/subjects.hpp"
#include "chaos/judge/venue_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

namespace {

constexpr condition alone{"a single node", subjects::is_alone};
constexpr condition in_cluster{"a cluster", subjects::is_cluster};
constexpr condition led_by_master{"a cluster without a pool", subjects::is_cluster_without_pool};
constexpr condition only_users{"no strategies, no hedge orders", subjects::has_only_users};
constexpr condition with_bans{"Bybit, Binance", subjects::has_bans};

// A pool's lists are the log's, and its owner reconciles a copy that is ahead of the log.
constexpr condition own_connections{"no pool", [](const case_file& all) { return !all.told().pool; }};

constexpr std::array rules{
    rule{"placed_twice", "one label stands for two orders", find_placed_twice, plant::placed_twice, subjects::orders},
    rule{"placed_unasked", "there are more orders than users asked for", find_unasked, plant::unasked, subjects::orders,
         only_users},
    rule{"two_at_once", "a second order of one intent was placed while the first was alive", find_two_at_once,
         plant::two_at_once, subjects::restores},
    rule{"overfilled", "more was placed or traded than the user ever wanted", find_overfilled, plant::overfilled,
         subjects::orders},
    rule{"not_restored", "what the exchange cancelled with a connection is not there again", find_unrestored,
         plant::unrestored, subjects::losses},
    rule{"restored_unwanted", "an order was placed again that its user had cancelled", find_unwanted, plant::unwanted,
         subjects::cancels},
    rule{"rollback_unnoticed", "a state that was put back went on without an alarm, or without its fills",
         find_unnoticed_rollbacks, plant::unnoticed_rollback, subjects::rollbacks, alone},
    rule{"cancel_forgotten", "an order lives, and its user had heard that it is cancelled, or will be",
         find_forgotten_cancels, plant::forgotten_cancel, subjects::cancels},
    rule{"cancel_refused", "an order lives whose cancel was refused", find_refused_cancels, plant::refused_cancel,
         subjects::cancels},
    rule{"edit_undone", "an order rests at another price than that of its last acknowledged edit", find_undone_edits,
         plant::undone_edit, subjects::edits},
    rule{"end_untold", "an order ended and nobody was ever told", find_untold_ends, plant::untold_end, subjects::ends},
    rule{"placed_late", "an order was placed after the time for which it was wanted", find_placed_late, plant::late,
         subjects::orders},
    rule{"flags_dropped", "an edit took post-only or reduce-only from an order", find_dropped_flags,
         plant::dropped_flag, subjects::flagged_edits},
    rule{"lives_unseen", "an order lives and is in no list", find_unseen, plant::unseen, subjects::sightings},
    rule{"dead_but_lives", "an order that lives, or is still to come, is shown as over", find_called_over,
         plant::called_over, subjects::sightings},
    rule{"lives_but_over", "an order that is over, or never was, is shown as live", find_called_live,
         plant::called_live, subjects::settled_sightings},
    rule{"in_doubt_too_long", "an order is in doubt for longer than it has to be", find_lasting_doubt,
         plant::lasting_doubt, subjects::doubts},
    rule{"doubt_denied", "a reconciliation left an order in doubt and said that there is none", find_denied_doubts,
         plant::denied_doubt, subjects::reconciliations, own_connections},
    rule{"filled_wrong", "what is shown as filled is not what was", find_wrong_sums, plant::wrong_sum,
         subjects::settled_sightings},
    rule{"ended_wrong", "an order is shown to have ended otherwise than it did", find_wrong_ends, plant::wrong_end,
         subjects::settled_sightings},
    rule{"terms_wrong", "amount or price of an order are shown that it does not have", find_wrong_terms,
         plant::wrong_terms, subjects::settled_sightings},
    rule{"fill_untold", "a fill was never told by the connection that placed the order", find_untold_fills,
         plant::untold_fill, subjects::fills},
    rule{"fill_told_twice", "a fill was told twice by the connection that placed the order", find_repeated_fills,
         plant::repeated_fill, subjects::fills},
    rule{"fill_told_wrong", "a fill was told with another amount or price than it had", find_wrong_fills,
         plant::wrong_fill, subjects::fills},
    rule{"fill_told_by_other", "a fill was told by a connection that did not place the order", find_strayed_fills,
         plant::strayed_fill, subjects::fills},
    rule{"fill_of_nobody", "a fill was told that is of no order of a node", find_invented_fills, plant::invented_fill,
         subjects::fills},
    rule{"position_alarm", "a position was said to differ that trades explain", find_false_alarms, plant::false_alarm,
         subjects::fills},
    rule{"refused_but_done", "a user was told that nothing happened, and it did", find_false_refusals,
         plant::false_refusal, subjects::refusals},
    rule{"done_but_not", "a user was told that it was done, and it was not", find_false_successes, plant::false_success,
         subjects::successes},
    rule{"doubt_needless", "a user was told that it is in doubt, after the order's end was told", find_needless_doubts,
         plant::needless_doubt, subjects::doubts},
    rule{"too_many_requests", "the exchange refused a request for its rate", find_overruns, plant::overrun,
         subjects::orders},
    rule{"heartbeat_missed", "a heartbeat was missed that the node could have answered", find_missed_heartbeats,
         plant::missed_heartbeat, subjects::heartbeats},
    rule{"connection_away", "a connection is not live, and nothing was wrong for 35 s", find_away,
         plant::lost_connection, subjects::connections},
    rule{"refused_key_tried",
         "a connection was tried again soon after the exchange had refused it",
         find_tried_keys,
         plant::tried_key,
         subjects::refused_logins,
         {},
         2000},
    rule{"ban_knocked", "a request came from an address whose ban the nodes had to know", find_knocks, plant::knock,
         subjects::bans, with_bans},
    rule{"marker_at_risk",
         "a marker traded or rested",
         find_risky_markers,
         plant::risky_marker,
         subjects::markers,
         {},
         1000},
    rule{"others_touched", "an order of somebody else was changed, or shown as one of ours", find_touched_others,
         plant::touched_other, subjects::foreign_orders},
    rule{"views_differ", "a node shows another otherwise than that shows itself, and nothing was wrong for 20 s",
         find_wrong_views, plant::wrong_view, subjects::views, in_cluster},
    rule{"living_down", "a node that runs is called down, and nothing was wrong for 12 s", find_living_down,
         plant::living_down, subjects::views, in_cluster},
    rule{"dead_heard", "a process got a message of a node's earlier run, after its own node had told of the next",
         find_dead_heard, plant::dead_heard, subjects::letters, in_cluster},
    rule{"out_of_touch", "processes of two nodes do not reach each other, and nothing was wrong for 20 s",
         find_out_of_touch, plant::out_of_touch, subjects::letters, in_cluster},
    rule{"two_masters",
         "the leases of two nodes overlap, or a node is master in an epoch that is over or another one's",
         find_two_masters, plant::two_masters, subjects::leases, in_cluster},
    rule{"outside_lease",
         "an order or an edit was written without a lease, or is valid for longer than the way after it",
         find_outside_lease, plant::outside_lease, subjects::writes, led_by_master},
    rule{"no_master", "no node is master, and nothing was wrong for 20 s", find_no_master, plant::no_master,
         subjects::views, in_cluster},
    rule{"line_unclaimed", "the exchange's log has a line that the judge does not know", find_unclaimed_lines,
         plant::unclaimed_line, subjects::lines},
};

} // namespace

std::span<const rule> all_rules() noexcept {
  static const auto all = [] {
    std::vector<rule> joined{rules.begin(), rules.end()};
    joined.insert(joined.end(), conduct_rules().begin(), conduct_rules().end());
    joined.insert(joined.end(), signal_rules().begin(), signal_rules().end());
    return joined;
  }();
  return all;
}

judgement judge(const exchange_story& exchange, const testimony& told, const bounds& limits) {
  const case_file all{exchange, told, limits};
  judgement sum{{}, count_dangers(all)};
  for (const auto& rule : all_rules()) {
    if (!rule.applies(all))
      continue;
    sum.dangers.checked.emplace(rule.name, rule.checked(all));
    findings found;
    rule.look(all, found);
    for (auto& one : found) {
      violation broken{std::string{rule.name}, one.label, one.at_us, one.why, {}};
      broken.excuse_with(one.excused_by);
      if (broken.stands())
        broken.excuse_with(rollback_excuse(all, rule.name, one));
      if (broken.stands())
        broken.excuse_with(lag_excuse(all, rule.name, one));
      if (broken.stands())
        broken.story = tale_of(all, one.label, one.at_us);
      sum.violations.push_back(std::move(broken));
    }
  }
  return sum;
}

void violation::excuse_with(std::optional<excuse> reason) {
  if (reason && row_of(*reason).covers(rule))
    excused_by = reason;
}

excuse_counts take_excused(std::vector<violation>& all) {
  excuse_counts counts;
  for (const auto& one : all)
    if (one.excused_by)
      ++counts[std::string{row_of(*one.excused_by).name}];
  std::erase_if(all, [](const violation& one) { return !one.stands(); });
  return counts;
}

void add_first(std::vector<violation>& all, violation one) {
  if (std::ranges::none_of(
          all, [&one](const violation& each) { return each.rule == one.rule && each.excused_by == one.excused_by; }))
    all.push_back(std::move(one));
}

std::string to_text(const violation& one) {
  const auto excused = one.excused_by ? fmt::format(", excused by {}", row_of(*one.excused_by).name) : std::string{};
  return fmt::format("{:.6f} s: {} {}{}\n  {}\n{}", static_cast<double>(one.at_us) / 1e6, one.rule, one.label, excused,
                     one.why, one.story);
}

} // namespace cafnode::chaos
