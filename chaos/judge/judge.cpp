#include "chaos/judge/judge.hpp"

#include "chaos/judge/order_tale.hpp"
#include "chaos/judge/rollback_rules.hpp"
#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

namespace {

constexpr std::array rules{
    rule{"placed_twice", "one label stands for two orders", find_placed_twice, plant::placed_twice},
    rule{"placed_unasked", "there are more orders than users asked for", find_unasked, plant::unasked},
    rule{"two_at_once", "a second order of one intent was placed while the first was alive", find_two_at_once,
         plant::two_at_once},
    rule{"overfilled", "more was placed or traded than the user ever wanted", find_overfilled, plant::overfilled},
    rule{"not_restored", "what the exchange cancelled with a connection is not there again", find_unrestored,
         plant::unrestored},
    rule{"restored_unwanted", "an order was placed again that its user had cancelled", find_unwanted, plant::unwanted},
    rule{"rollback_unnoticed", "a state that was put back placed an order without an alarm", find_unnoticed_rollbacks,
         plant::unnoticed_rollback},
    rule{"cancel_forgotten", "an order lives, and its user had heard that it is cancelled, or will be",
         find_forgotten_cancels, plant::forgotten_cancel},
    rule{"cancel_refused", "an order lives whose cancel was refused", find_refused_cancels, plant::refused_cancel},
    rule{"edit_undone", "an order rests at another price than that of its last acknowledged edit", find_undone_edits,
         plant::undone_edit},
    rule{"end_untold", "an order ended and nobody was ever told", find_untold_ends, plant::untold_end},
    rule{"placed_late", "an order was placed after the time for which it was wanted", find_placed_late, plant::late},
    rule{"flags_dropped", "an edit took post-only or reduce-only from an order", find_dropped_flags,
         plant::dropped_flag},
    rule{"lives_unseen", "an order lives and is in no list", find_unseen, plant::unseen},
    rule{"dead_but_lives", "an order that lives, or is still to come, is shown as over", find_called_over,
         plant::called_over},
    rule{"lives_but_over", "an order that is over, or never was, is shown as live", find_called_live,
         plant::called_live},
    rule{"in_doubt_too_long", "an order is in doubt for longer than it has to be", find_lasting_doubt,
         plant::lasting_doubt},
    rule{"doubt_denied", "a reconciliation left an order in doubt and said that there is none", find_denied_doubts,
         plant::denied_doubt},
    rule{"filled_wrong", "what is shown as filled is not what was", find_wrong_sums, plant::wrong_sum},
    rule{"ended_wrong", "an order is shown to have ended otherwise than it did", find_wrong_ends, plant::wrong_end},
    rule{"terms_wrong", "amount or price of an order are shown that it does not have", find_wrong_terms,
         plant::wrong_terms},
    rule{"fill_untold", "a fill was never told by the connection that placed the order", find_untold_fills,
         plant::untold_fill},
    rule{"fill_told_twice", "a fill was told twice by the connection that placed the order", find_repeated_fills,
         plant::repeated_fill},
    rule{"fill_told_wrong", "a fill was told with another amount or price than it had", find_wrong_fills,
         plant::wrong_fill},
    rule{"fill_told_by_other", "a fill was told by a connection that did not place the order", find_strayed_fills,
         plant::strayed_fill},
    rule{"fill_of_nobody", "a fill was told that is of no order of a node", find_invented_fills, plant::invented_fill},
    rule{"position_alarm", "a position was said to differ that trades explain", find_false_alarms, plant::false_alarm},
    rule{"refused_but_done", "a user was told that nothing happened, and it did", find_false_refusals,
         plant::false_refusal},
    rule{"done_but_not", "a user was told that it was done, and it was not", find_false_successes,
         plant::false_success},
    rule{"doubt_needless", "a user was told that it is in doubt, after the order's end was told", find_needless_doubts,
         plant::needless_doubt},
    rule{"too_many_requests", "the exchange answered 10028", find_overruns, plant::overrun},
    rule{"heartbeat_missed", "a heartbeat was missed that the node could have answered", find_missed_heartbeats,
         plant::missed_heartbeat},
    rule{"connection_away", "a connection is not live, and nothing was wrong for 35 s", find_away,
         plant::lost_connection},
    rule{"refused_key_tried", "a connection was tried again soon after the exchange had refused it", find_tried_keys,
         plant::tried_key},
    rule{"others_touched", "an order of somebody else was changed, or shown as one of ours", find_touched_others,
         plant::touched_other},
    rule{"views_differ", "a node shows another otherwise than that shows itself, and nothing was wrong for 20 s",
         find_wrong_views, plant::wrong_view},
    rule{"living_down", "a node that runs is called down, and nothing was wrong for 12 s", find_living_down,
         plant::living_down},
    rule{"dead_heard", "a process got a message of a node's earlier run, after its own node had told of the next",
         find_dead_heard, plant::dead_heard},
    rule{"out_of_touch", "processes of two nodes do not reach each other, and nothing was wrong for 20 s",
         find_out_of_touch, plant::out_of_touch},
    rule{"two_masters",
         "the leases of two nodes overlap, or a node is master in an epoch that is over or another one's",
         find_two_masters, plant::two_masters},
    rule{"outside_lease",
         "an order or an edit was written without a lease, or is valid for longer than the way after it",
         find_outside_lease, plant::outside_lease},
    rule{"no_master", "no node is master, and nothing was wrong for 20 s", find_no_master, plant::no_master},
    rule{"line_unclaimed", "the exchange's log has a line that the judge does not know", find_unclaimed_lines,
         plant::unclaimed_line},
};

} // namespace

std::span<const rule> all_rules() noexcept {
  return rules;
}

judgement judge(const exchange_story& exchange, const testimony& told, const bounds& limits) {
  const case_file all{exchange, told, limits};
  judgement sum{{}, count_dangers(all)};
  for (const auto& rule : rules) {
    findings found;
    rule.look(all, found);
    std::erase_if(found, [&](const finding& one) { return is_excused_by_rollback(all, rule.name, one); });
    for (auto& one : found) {
      auto story = tale_of(all, one.label, one.at_us);
      sum.violations.push_back(
          {std::string{rule.name}, std::move(one.label), one.at_us, std::move(one.why), std::move(story)});
    }
  }
  return sum;
}

std::string to_text(const violation& one) {
  return fmt::format("{:.6f} s: {} {}\n  {}\n{}", static_cast<double>(one.at_us) / 1e6, one.rule, one.label, one.why,
                     one.story);
}

} // namespace cafnode::chaos
