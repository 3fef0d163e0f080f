#include "chaos/excuses/excuses.hpp"

#include "runtime/base/invariant.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

namespace {

constexpr std::array excuse_rows{
    excuse_row{excuse::memory_lost_in_rollback, "memory_lost_in_rollback", excuse_kind::lost_state,
               "not_restored cancel_forgotten cancel_refused edit_undone end_untold fill_told_twice",
               "A state that was put back lacks what users asked and were told about an earlier order since the copy. "
               "It cannot restore an order that was first sent after the copy."},
    excuse_row{excuse::rollback_hidden, "rollback_hidden", excuse_kind::lost_state,
               "rollback_unnoticed filled_wrong ended_wrong fill_untold position_alarm",
               "What has traded since a copy is only in the exchange's lists. The node misses a fill that lagging "
               "lists hide, or that is in an instrument which the copy never traded."},
    excuse_row{excuse::restore_given_up, "restore_given_up", excuse_kind::known_fault, "not_restored",
               "The node cannot tell what became of a lost order or of its replacement. It raises an alarm and does "
               "not place it again."},
    excuse_row{excuse::dropped_after_acceptance, "dropped_after_acceptance", excuse_kind::exchange_limit,
               "I3_lost done_but_not not_restored",
               "OKX can accept a request and then discard the order as late. It shows the order as cancelled, so the "
               "node does not place it again.",
               "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{excuse::edit_ends_order, "edit_ends_order", excuse_kind::exchange_limit, "I3_lost refused_but_done",
               "An edit to no more than has filled meanwhile ends the order. Its user is told that the edit failed.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-ws-amend-order"},
    excuse_row{excuse::remainder_refused, "remainder_refused", excuse_kind::exchange_limit, "I3_lost not_restored",
               "The exchange does not take what a loss left of an order: it is below the minimum size, or is rejected. "
               "The node says so in an event.",
               "https://www.okx.com/docs-v5/en/#public-data-rest-api-get-instruments"},
    excuse_row{
        excuse::countdown_looks_like_person, "countdown_looks_like_person", excuse_kind::exchange_limit,
        "cancel_overruled not_restored",
        "Binance has no expiry reason for its countdown. A person's cancel within 2 s of a deadline may be placed "
        "again. A countdown that fires at no known deadline leaves its orders cancelled, with an alarm.",
        "https://developers.binance.com/docs/derivatives/usds-margined-futures/user-data-streams/Event-Order-Update"},
    excuse_row{excuse::timer_fires_at_move, "timer_fires_at_move", excuse_kind::exchange_limit,
               "place_lost egress_move_cancelled",
               "A cancel timer that ran out before a planned move takes seconds to cancel its orders, and may take new "
               "ones too.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-post-cancel-all-after"},
    excuse_row{excuse::held_past_deadline, "held_past_deadline", excuse_kind::exchange_limit, "edit_undone placed_late",
               "The exchange does not say that its engine checks a request's deadline again. An order or an edit that "
               "the engine holds takes effect late. An edit that undoes a later one raises an alarm.",
               "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{
        excuse::taken_after_proof, "taken_after_proof", excuse_kind::exchange_limit,
        "two_at_once overfilled cancel_overruled dead_but_lives done_but_not ended_wrong filled_wrong "
        "fill_untold I1_doubled I2_too_much I3_restored_unwanted I3_lives_after_cancel I12_refused_and_placed",
        "The exchange does not say that its engine checks an order's deadline again, or takes requests in turn. "
        "It can take an order more than `orders.query_lag` after its deadline, when a later marker has proven it "
        "absent. The node raises an alarm once it hears of that order, and leaves one order at most.",
        "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{excuse::post_only_ends_late, "post_only_ends_late", excuse_kind::exchange_limit,
               "ended_wrong done_but_not",
               "A crossing post-only order is accepted first and cancelled afterwards, with one reason for a placement "
               "and an edit. So `rejected` and `cancelled` can be swapped.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-ws-order-channel"},
    excuse_row{excuse::deadline_after_clock_step, "deadline_after_clock_step", excuse_kind::known_fault, "placed_late",
               "After a clock is set, orders are signed with a wrong deadline until the node has learnt the exchange's "
               "time again."},
    excuse_row{excuse::requests_bunch, "requests_bunch", excuse_kind::known_fault,
               "too_many_requests I11_account_overdrawn",
               "The node counts a request when it is sent, and the exchange when it arrives. Where a refusal costs no "
               "connection, two refusals and one more for every 50 orders are excused. OKX's cancel timer takes no "
               "deadline, so one refusal is excused for each renewal that timed out on a stalled link."},
    excuse_row{excuse::first_request_of_connection, "first_request_of_connection", excuse_kind::exchange_limit,
               "too_many_requests I11_account_overdrawn",
               "OKX takes one request a second for a cancel timer, and five in 2 s for the account's settings. A new "
               "connection cannot know the last ones, so one refusal on each path is excused.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-post-cancel-all-after"},
    excuse_row{excuse::warning_lost_in_crash, "warning_lost_in_crash", excuse_kind::known_fault,
               "too_many_requests I11_account_overdrawn",
               "A node that is killed before a 429 is on its disk meets the warning again. One request is excused, "
               "since a node that starts sends its first one alone."},
    excuse_row{
        excuse::address_weight_spent, "address_weight_spent", excuse_kind::exchange_limit,
        "connection_away in_doubt_too_long",
        "Binance counts the weight of an address by the minute, and a node never passes its share of that. Several "
        "connections that start behind one proxy spend the share on their first lists and their countdowns. A "
        "reconnect, or a query for an order in doubt, then waits for the following minute.",
        "https://developers.binance.com/docs/derivatives/usds-margined-futures/general-info#ip-limits"},
    excuse_row{excuse::refused_key_rests, "refused_key_rests", excuse_kind::known_fault, "connection_away",
               "Each refused login doubles the wait before the next one, so a connection can stay away for a minute "
               "after its key works again."},
    excuse_row{
        excuse::proxy_share_spent, "proxy_share_spent", excuse_kind::known_fault, "connection_away",
        "Connections and checks compete for a proxy's share without a queue. Where the share is tight, a set-up can "
        "lose several times in a row, and each loss doubles its back-off. It is excused for 70 s."},
    excuse_row{excuse::refusal_forgotten_at_restart, "refusal_forgotten_at_restart", excuse_kind::known_fault,
               "refused_key_tried",
               "A node that restarts, or whose pools do, forgets that its key was refused, and tries it at once."},
    excuse_row{
        excuse::ban_end_rounded, "ban_end_rounded", excuse_kind::known_fault, "egress_ban_ignored egress_ban_evaded",
        "Nodes take two bans whose ends are within a second for one, so another node can dial in a ban's last 1.2 s."},
    excuse_row{excuse::probe_of_other_node, "probe_of_other_node", excuse_kind::known_fault, "egress_ban_evaded",
               "Each node has its own probe of a pool, so one node probes from another address while the probe of a "
               "second node is banned."},
    excuse_row{excuse::drain_waits_for_orders, "drain_waits_for_orders", excuse_kind::known_fault,
               "egress_drain_ignored",
               "A move would cancel orders with `after_loss: cancel`, so their connection stays on a drained proxy."},
    excuse_row{excuse::order_lost_before_record, "order_lost_before_record", excuse_kind::known_fault,
               "end_untold not_restored",
               "With `durability: local`, an order can be sent and lost with its node before the log has it. If it "
               "ends without a fill, the new owner does not find it. Its user got no answer."},
    excuse_row{excuse::fill_event_lost_in_restart, "fill_event_lost_in_restart", excuse_kind::known_fault,
               "fill_untold",
               "A node publishes no `fill_seen` while it catches up with the log. If all nodes do so at once, a fill "
               "gets no event. It is still in the list of fills."},
    excuse_row{excuse::refusal_unknown_to_new_owner, "refusal_unknown_to_new_owner", excuse_kind::known_fault,
               "refused_key_tried",
               "A pool gives a connection whose login was refused to a new owner, which tries the key at once."},
};

constexpr bool is_in_order_of_enum() {
  for (std::size_t place = 0; place < excuse_rows.size(); ++place)
    if (static_cast<std::size_t>(excuse_rows[place].id) != place)
      return false;
  return true;
}

static_assert(is_in_order_of_enum(), "each excuse needs its row, at its place in the enum");

} // namespace

std::vector<std::string_view> excuse_row::rule_names() const {
  std::vector<std::string_view> names;
  for (auto from = rules.find_first_not_of(' '); from != std::string_view::npos;) {
    const auto to = rules.find(' ', from);
    names.push_back(rules.substr(from, to - from));
    from = rules.find_first_not_of(' ', to);
  }
  return names;
}

bool excuse_row::covers(std::string_view rule) const {
  return std::ranges::count(rule_names(), rule) != 0;
}

std::span<const excuse_row> all_excuses() noexcept {
  return excuse_rows;
}

const excuse_row& row_of(excuse id) {
  const auto place = static_cast<std::size_t>(id);
  CAFNODE_INVARIANT(place < excuse_rows.size(), "an excuse has no row in the table of excuses");
  return excuse_rows[place];
}

std::vector<std::string> defects_of(const excuse_row& row) {
  std::vector<std::string> defects;
  if (row.rule_names().empty())
    defects.push_back(fmt::format("{} names no rule", row.name));
  if (!row.reason.ends_with('.'))
    defects.push_back(fmt::format("{} has no sentence as its reason", row.name));
  if (row.kind == excuse_kind::exchange_limit && !row.source.starts_with("https://"))
    defects.push_back(fmt::format("{} is a limit of an exchange, and cites no page", row.name));
  return defects;
}

std::string excuses_table() {
  std::string text = "| excuse | rules | reason |\n|---|---|---|\n";
  for (const auto& row : excuse_rows)
    text += fmt::format("| `{}` | `{}` | {}. {} |\n", row.name, fmt::join(row.rule_names(), "`, `"),
                        row.kind == excuse_kind::known_fault  ? std::string{"Known fault"}
                        : row.kind == excuse_kind::lost_state ? std::string{"Lost with the state"}
                                                              : fmt::format("[Limit of the exchange]({})", row.source),
                        row.reason);
  return text;
}

} // namespace cafnode::chaos
