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
    excuse_row{
        excuse::rollback_hidden, "rollback_hidden", excuse_kind::lost_state, "rollback_unnoticed position_alarm",
        "What has traded since a copy is only in the exchange's lists. A connection goes live before it has found "
        "a fill if those lists lag by more than `orders.query_lag` and no marker can prove them: under a halt, "
        "with markers off, with no known instrument, or after two minutes. It warns, and finds the fill later."},
    excuse_row{
        excuse::end_forgotten, "end_forgotten", excuse_kind::exchange_limit, "not_restored",
        "The exchange has forgotten an order that ended unfilled while the connection was down. Nothing says any more "
        "whether a loss or a person cancelled it. The node raises an alarm, and does not place it again.",
        "https://docs.deribit.com/articles/accessing-historical-trades-orders"},
    excuse_row{excuse::dropped_after_acceptance, "dropped_after_acceptance", excuse_kind::exchange_limit,
               "I3_lost done_but_not not_restored",
               "OKX can accept a request and then discard the order as late. It shows the order as cancelled, so the "
               "node does not place it again.",
               "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{excuse::remainder_refused, "remainder_refused", excuse_kind::exchange_limit, "I3_lost not_restored",
               "The exchange does not take what a loss left of an order: it is below the minimum size, or is rejected. "
               "The exchange's log must show the fill or the new request. The node says so in an event.",
               "https://www.okx.com/docs-v5/en/#public-data-rest-api-get-instruments"},
    excuse_row{
        excuse::countdown_looks_like_person, "countdown_looks_like_person", excuse_kind::exchange_limit,
        "cancel_overruled not_restored",
        "Binance has no expiry reason for its countdown. A person's cancel within 2 s of a deadline may be placed "
        "again. A countdown that fires early or late, or whose record was lost with a disk or a node, leaves its "
        "orders cancelled, with an alarm. During a post-only edit, the edit's refusal tells of the end instead.",
        "https://developers.binance.com/docs/derivatives/usds-margined-futures/user-data-streams/Event-Order-Update"},
    excuse_row{excuse::timer_fires_at_move, "timer_fires_at_move", excuse_kind::exchange_limit,
               "place_lost egress_move_cancelled",
               "A cancel timer that ran out before a planned move takes seconds to cancel its orders, and may take new "
               "ones too.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-post-cancel-all-after"},
    excuse_row{excuse::held_past_deadline, "held_past_deadline", excuse_kind::exchange_limit, "edit_undone placed_late",
               "OKX and [Bybit](https://bybit-exchange.github.io/docs/v5/websocket/trade/guideline) do not say that "
               "their engines check a request's deadline again. "
               "[Binance](https://developers.binance.com/docs/derivatives/change-log) says so for REST, but not for "
               "the order socket. An order or an edit that the engine holds takes effect late. An edit that undoes a "
               "later one raises an alarm.",
               "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{
        excuse::taken_after_proof, "taken_after_proof", excuse_kind::exchange_limit,
        "two_at_once overfilled cancel_overruled dead_but_lives done_but_not ended_wrong filled_wrong "
        "fill_untold I1_doubled I2_too_much I3_restored_unwanted I3_lives_after_cancel I12_refused_and_placed",
        "OKX, [Bybit](https://bybit-exchange.github.io/docs/v5/websocket/trade/guideline) and "
        "[Binance](https://developers.binance.com/docs/derivatives/change-log) do not say that their engines check "
        "the deadline of an order from a socket again, or take requests in turn. An engine can take an order more "
        "than `orders.query_lag` after its deadline, when a later marker has proven it absent. The node raises an "
        "alarm once it hears of that order, and leaves one order at most. On Bybit the label prevents a second order.",
        "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{excuse::post_only_ends_late, "post_only_ends_late", excuse_kind::exchange_limit,
               "ended_wrong done_but_not",
               "A crossing post-only order is accepted first and cancelled afterwards, with one reason for a placement "
               "and an edit. So `rejected` and `cancelled` can be swapped.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-ws-order-channel"},
    excuse_row{excuse::deadline_after_clock_step, "deadline_after_clock_step", excuse_kind::exchange_limit,
               "placed_late",
               "A deadline is a time on the exchange's clock: `expTime` on OKX, and a timestamp plus a window on "
               "[Bybit](https://bybit-exchange.github.io/docs/v5/websocket/trade/guideline) and [Binance]"
               "(https://developers.binance.com/docs/derivatives/usds-margined-futures/general-info#timing-security). "
               "Only an answer shows that this clock was set back. Orders that a node signs before any of its "
               "connections has that answer are valid for longer. Bybit and Binance refuse such an order unless it is "
               "late, because its timestamp is ahead.",
               "https://www.okx.com/docs-v5/en/#overview-transaction-timeouts"},
    excuse_row{
        excuse::edit_replaces_order, "edit_replaces_order", excuse_kind::exchange_limit, "waited_for_log",
        "Binance limits the edits of one order. The next edit cancels the order and places it again, which needs the "
        "log.",
        "https://developers.binance.com/docs/derivatives/usds-margined-futures/trade/websocket-api/Modify-Order"},
    excuse_row{
        excuse::stalled_request_counted, "stalled_request_counted", excuse_kind::exchange_limit,
        "too_many_requests I11_account_overdrawn",
        "OKX, [Bybit](https://bybit-exchange.github.io/docs/v5/rate-limit) and "
        "[Binance](https://developers.binance.com/docs/derivatives/usds-margined-futures/general-info#ip-limits) "
        "limit the requests that they receive in a span of time, so a request that a stalled link delivers "
        "late counts then. A cancel, a renewal of OKX's cancel timer and a restarted node cannot wait for that. "
        "One refusal is excused for each renewal that timed out, and a few of the others in the 2 s after the "
        "stall.",
        "https://www.okx.com/docs-v5/en/#overview-rate-limits"},
    excuse_row{excuse::first_request_of_connection, "first_request_of_connection", excuse_kind::exchange_limit,
               "too_many_requests I11_account_overdrawn",
               "OKX takes one request a second for a cancel timer, and does not tell when the last one arrived. A node "
               "cannot know that of another node's request, or of one that was held back on its way. Asking at once "
               "costs at most the second that waiting always would. One refusal for each new socket is excused.",
               "https://www.okx.com/docs-v5/en/#order-book-trading-trade-post-cancel-all-after"},
    excuse_row{excuse::warning_not_heard, "warning_not_heard", excuse_kind::exchange_limit,
               "too_many_requests I11_account_overdrawn",
               "Binance tells a 429 only in the answer to a request. That answer can be delayed or lost, also in a "
               "crash before it is on disk. Other nodes at the address learn it only through the log. A sender that it "
               "has not reached meets the warning again: once after a crash, and a few times otherwise.",
               "https://developers.binance.com/docs/derivatives/usds-margined-futures/general-info#ip-limits"},
    excuse_row{excuse::address_weight_spent, "address_weight_spent", excuse_kind::known_fault,
               "connection_away in_doubt_too_long",
               "Binance counts the weight of an address by the minute. Searches of several keys after a state was put "
               "back can spend the shares of all proxies. A node can also spend its part of a proxy that many nodes "
               "divide, while its connection cannot move. A reconnect, or a query for an order in doubt, then waits "
               "for the following minute.",
               "https://developers.binance.com/docs/derivatives/usds-margined-futures/general-info#ip-limits"},
    excuse_row{excuse::refusal_lost_with_node, "refusal_lost_with_node", excuse_kind::lost_state, "refused_key_tried",
               "A node cannot know of a refused login that was lost in a crash before it reached the disk, or with a "
               "state that was put back. Nor can it if the log did not carry it, because one of the two nodes was lost "
               "or cut off. The key is then tried at once."},
    excuse_row{excuse::unlogged_order_unlisted, "unlogged_order_unlisted", excuse_kind::exchange_limit,
               "stream_wrong early_unconfirmed I1_one_id_two_orders end_untold",
               "With `durability: direct`, a home can be lost before the log has an order. If no witness has heard it, "
               "only the exchange's lists can tell of it. They lack an order that was rejected on arrival. They drop "
               "an unfilled one after "
               "30 minutes on Deribit, 2 hours on [OKX]"
               "(https://www.okx.com/docs-v5/en/#order-book-trading-trade-get-order-history-last-7-days), a day on "
               "[Bybit](https://bybit-exchange.github.io/docs/v5/order/order-list) and 3 days on [Binance]"
               "(https://developers.binance.com/docs/derivatives/usds-margined-futures/trade/rest-api/Query-Order). "
               "They can also lag by more than `orders.query_lag` while no marker can be sent. If the order has ended "
               "without a fill, nothing tells of its end, and its ID is free.",
               "https://docs.deribit.com/articles/accessing-historical-trades-orders"},
    excuse_row{
        excuse::stop_cancel_lost, "stop_cancel_lost", excuse_kind::lost_state, "alarm_unfounded",
        "A cancel needs no majority, so that of a protective stop leaves without its record while the log is "
        "away. If a node then ends, the request can be lost with it. No exchange says who has cancelled an order."},
    excuse_row{excuse::lease_ends_early, "lease_ends_early", excuse_kind::lost_state, "lease_early",
               "The log does not know the last renewals of a node that is lost or cut off. It ends their lease by the "
               "last time for which it can vouch, unless the strategy has moved to another node by then."},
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
                        row.kind == excuse_kind::known_fault
                            ? std::string{"Known fault"} +
                                  (row.source.empty() ? "" : fmt::format(", with [a limit]({})", row.source))
                        : row.kind == excuse_kind::lost_state ? std::string{"Lost with the state"}
                                                              : fmt::format("[Limit of the exchange]({})", row.source),
                        row.reason);
  return text;
}

} // namespace cafnode::chaos
