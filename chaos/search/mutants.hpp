#pragma once

#include "chaos/driver/mutant.hpp"
#include "chaos/plan/proxy_plan.hpp"

#include <array>

namespace cafnode::chaos {

using driver::mutant;

/// Those of `caf-chaos sim`.
inline constexpr std::array mutants{
    // What becomes of orders when a connection, or their gate, is lost.
    mutant{"loss_is_release", "actors/orders/ledger.cpp", "takes the end of a connection for the end of its orders",
           "dead_but_lives"},
    mutant{"live_unreconciled", "actors/session/exchange_client_orders.cpp",
           "goes live without asking what became of the orders", "not_restored"},
    mutant{"old_word_trusted", "actors/orders/ledger.cpp", "believes after a loss what was known before it",
           "lives_but_over"},
    mutant{"orders_forgotten", "actors/orders/order_records.cpp", "does not read what an earlier process wrote down",
           "not_restored"},
    mutant{"open_taken_for_cancelled", "actors/session/gate/list_reader.cpp",
           "takes orders for cancelled with their connection while they are still open", "dead_but_lives"},
    mutant{"absent_by_one_answer", "actors/orders/errand.cpp",
           "takes an order that is not among the open ones for never placed", "two_at_once"},
    mutant{"absent_without_waiting", "actors/orders/errand.cpp",
           "takes an order for never placed while it may still be on its way", "two_at_once"},
    mutant{"missing_not_asked", "actors/orders/caretaker.cpp",
           "does not ask about orders that are not among the open ones", "in_doubt_too_long"},
    mutant{"doubt_asked_once", "actors/orders/caretaker.cpp", "never asks a second time what is in doubt",
           "in_doubt_too_long"},
    mutant{"siblings_adopted", "actors/orders/ledger_news.cpp",
           "takes over the orders of other connections of its account", "others_touched"},
    // What is placed again.
    mutant{"sent_again", "actors/session/gate/in_flight_table.cpp", "sends an order again while its outcome is unknown",
           "placed_twice"},
    mutant{"sent_anew", "actors/orders/intent.cpp",
           "sends an order again, under another label, while its outcome is unknown", "two_at_once"},
    mutant{"never_again", "actors/orders/intent.cpp", "does not place again what a loss took", "not_restored"},
    mutant{"whole_again", "actors/orders/ledger.cpp", "places the whole of an order again, not what is left of it",
           "overfilled"},
    mutant{"again_in_spite", "actors/orders/intent.cpp", "places again what its user has cancelled",
           "restored_unwanted"},
    mutant{"rollback_unchecked", "actors/session/gate/rollback_checker.cpp",
           "does not ask whether its state was put back from a copy", "rollback_unnoticed"},
    mutant{"searched_by_time", "actors/session/gate/rollback_checker.cpp",
           "takes the lists after a rollback for complete because the lag has passed", "rollback_unnoticed"}
        .on("binance")
        .from_seed(7'400'500),
    mutant{"search_not_repeated", "actors/session/gate/rollback_checker.cpp",
           "ends a search after a rollback that no marker has proven", "fill_untold"}
        .on("okx")
        .from_seed(7'401'993),
    mutant{"counter_ignored", "actors/orders/rollback_mark.cpp",
           "takes a state that is behind its counter for the latest", "rollback_unnoticed"},
    mutant{"every_start_is_rollback", "actors/orders/rollback_mark.cpp",
           "takes the state of an ordinary restart for a copy", "alarm_unfounded"},
    mutant{"old_order_restored", "actors/session/gate/rollback_checker.cpp",
           "places a lost order again that it knows to be from a copy", "restored_unwanted"},
    mutant{"cancelled_left_alone", "actors/orders/intent.cpp",
           "leaves an order alone that was in doubt when its user cancelled it", "cancel_forgotten"},
    mutant{"waiting_cancel_dropped", "actors/session/gate/cancel_queue.cpp",
           "forgets a cancel whose user no longer waits for it to leave", "cancel_forgotten"},
    mutant{"older_edit_wins", "actors/session/gate/edit_table.cpp", "keeps the price of the edit that waited first",
           "edit_undone"},
    mutant{"lost_order_keeps_terms", "actors/session/gate/order_restorer.cpp",
           "places a lost order again as it was, and calls its edit done", "edit_undone"},
    // What is told of a request.
    mutant{"unknown_is_refused", "actors/session/gate/in_flight_table.cpp", "takes a lost answer for a refusal",
           "refused_but_done"},
    mutant{"refusal_is_done", "actors/session/gate/in_flight_table.cpp", "takes a refusal for a success",
           "done_but_not"},
    mutant{"lost_cancel_is_done", "actors/session/gate/cancel_queue.cpp", "takes a cancel without an answer for done",
           "done_but_not"},
    mutant{"edit_drops_post_only", "actors/session/gate/admission_queue.cpp",
           "lets an edited order take, which was to be post-only", "flags_dropped"},
    mutant{"fills_lost_by_cancel", "actors/orders/ledger_news.cpp", "leaves out what was filled before a cancel",
           "filled_wrong"},
    mutant{"no_valid_until", "actors/session/gate/admission_queue.cpp", "sends orders that never become too old",
           "placed_late"},
    mutant{"labels_shared", "actors/orders/label.cpp", "gives the orders of all connections the same labels",
           "placed_twice"},
    // What the stream tells.
    mutant{"stream_unheard", "actors/session/gate/reconciler.cpp", "does not take over what the stream tells of orders",
           "lives_but_over"},
    mutant{"missing_fills_not_asked", "actors/orders/errand.cpp", "does not ask for fills that nobody has told it",
           "fill_untold"},
    mutant{"stream_trusted", "actors/session/gate/reconciler.cpp",
           "never compares the open orders with what the stream has told", "lives_but_over"},
    mutant{"fill_counted_again", "actors/orders/ledger_news.cpp", "tells a fill each time it hears of it",
           "fill_told_twice"},
    mutant{"legs_are_fills", "actors/orders/legs.cpp", "takes the legs of a combination for fills of its order",
           "fill_of_nobody"},
    mutant{"position_miscounted", "actors/orders/account_positions.cpp",
           "counts what was sold as if it had been bought", "position_alarm"},
    mutant{"account_as_written", "actors/session/account_check.cpp",
           "takes all keys for one account that the configuration does not tell apart", "position_alarm"},
    // The account's budget, its key, and signs of life.
    mutant{"credits_not_charged", "actors/session/credit_pool.cpp", "grants credits and does not charge them",
           "too_many_requests"},
    mutant{"budget_of_each_connection", "actors/session/depot.cpp",
           "gives each connection the whole budget of its account", "too_many_requests"},
    mutant{"spent_forgotten", "actors/session/rate_budget.cpp",
           "begins each process with all credits, whatever the one before has spent", "too_many_requests"},
    mutant{"refused_key_tried_on", "actors/session/login_hold.cpp", "goes on trying a key that the exchange refuses",
           "refused_key_tried"},
    mutant{"refused_key_rests_longer", "actors/session/login_hold.cpp", "waits longer after each refused login",
           "connection_away"}
        .from_seed(2'026), // it takes a long run
    mutant{"refusal_forgotten_at_restart", "actors/egress/refusal_table.cpp",
           "tries a refused key as soon as it has restarted", "refused_key_tried"},
    mutant{"heartbeats_unanswered", "actors/session/exchange_client.cpp", "does not answer heartbeats",
           "heartbeat_missed"},
    // The ways back.
    mutant{"turn_lost", "actors/session/setup_queue.cpp", "forgets who it gave the next turn to set up",
           "connection_away"},
    mutant{"dials_never_due", "actors/session/dial_pace.cpp", "puts each dial a thousand times too far off",
           "connection_away"},
    // Between nodes.
    mutant{"dead_link_kept", "runtime/cluster/members/membership.cpp", "keeps the link to an earlier run of a node",
           "dead_heard", 3},
    mutant{"half_open_kept", "runtime/cluster/node_link.cpp", "keeps a link that carries nothing while heartbeats come",
           "out_of_touch", 3},
    mutant{"datagrams_only", "runtime/cluster/node_link.cpp", "sends no heartbeats over TCP where UDP is closed",
           "views_differ", 3},
    // The fence.
    mutant{"lease_unchecked", "actors/session/exchange_client_orders.cpp",
           "writes an order without asking for its lease", "outside_lease", 3},
    mutant{"valid_beyond_lease", "actors/session/gate/gate_core.cpp", "does not tie `valid_until` to the lease",
           "outside_lease", 3},
    // Bybit.
    mutant{"endpoint_limit_ignored", "actors/session/endpoint_budget.cpp",
           "does not count requests against the limit of their endpoint", "too_many_requests"}
        .on("bybit"),
    mutant{"bybit_dcp_is_user", "actors/venues/bybit/decode_account.cpp", "takes a cancel by DCP for a user's"}.on(
        "bybit"),
    mutant{"bybit_unknown_is_refusal", "actors/venues/bybit/errors.cpp", "reads an unknown outcome as a refusal"}.on(
        "bybit"),
    mutant{"bybit_fresh_window", "actors/venues/bybit/order_requests.cpp",
           "signs a window of a minute, whatever the deadline", "placed_late"}
        .on("bybit"),
    mutant{"bybit_first_page_only", "actors/venues/bybit/paged_list.cpp", "takes the first page for the whole list"}.on(
        "bybit"),
    mutant{"ban_knocked_at", "actors/egress/address_table.cpp", "goes on asking from a banned address", "ban_knocked"}
        .on("bybit"),
    mutant{"ban_forgotten_at_restart", "apps/assembly/egress_part.cpp", "does not read the bans that it has saved",
           "ban_knocked"}
        .on("bybit"),
    mutant{"ban_not_shared", "actors/egress/share_agent.cpp", "does not read the bans of other nodes", "ban_knocked", 3}
        .on("bybit"),
    // OKX and Binance.
    mutant{"label_sent_again", "actors/session/gate/order_restorer.cpp",
           "sends what was proven absent under its old label", "label_sent_twice"}
        .on("okx"),
    mutant{"absent_by_time", "actors/orders/errand.cpp", "takes an order for absent without a marker"}.on("okx"),
    mutant{"marker_not_awaited", "actors/orders/errand.cpp", "does not wait until the lists show its marker"}.on("okx"),
    mutant{"marker_unsent", "actors/session/gate/marker_sender.cpp", "never sends a marker", "in_doubt_too_long"}.on(
        "okx"),
    mutant{"marker_rests", "actors/orders/marker.cpp", "sends a marker that rests", "marker_at_risk"}.on("okx"),
    mutant{"okx_unknown_is_refusal", "actors/venues/okx/errors.cpp", "reads 50004 and 51149 as refusals"}.on("okx"),
    mutant{"okx_scode_ignored", "actors/venues/okx/order_requests.cpp", "reads no `sCode`"}.on("okx"),
    mutant{"okx_no_exp_time", "actors/venues/okx/order_requests.cpp",
           "sends an `expTime` a minute ahead, whatever the deadline", "placed_late"}
        .on("okx"),
    mutant{"okx_repeat_is_news", "actors/venues/okx/repeat_finder.cpp", "takes a repeated update for the latest state"}
        .on("okx"),
    mutant{"okx_timer_is_user", "actors/venues/okx/decode_account.cpp", "takes a cancel by the timer for a user's",
           "not_restored"}
        .on("okx"),
    mutant{"okx_order_before_timer", "actors/venues/okx/cancel_timer.cpp", "sends orders without a timer",
           "timer_missing"}
        .on("okx"),
    mutant{"okx_untagged_timer", "actors/venues/okx/cancel_timer.cpp", "sets the timer of the whole account",
           "timer_missing"}
        .on("okx"),
    mutant{"any_cancel_is_timer", "actors/session/gate/cancel_explainer.cpp",
           "takes a person's cancel for the countdown's", "cancel_overruled"}
        .on("binance"),
    mutant{"timer_cancel_is_user", "actors/session/gate/cancel_explainer.cpp",
           "takes the countdown's cancel for a person's", "not_restored"}
        .on("binance"),
    mutant{"timer_not_journaled", "actors/session/exchange_client_orders.cpp",
           "does not journal the countdown's deadline", "not_restored"}
        .on("binance"),
    mutant{"binance_unknown_is_refusal", "actors/venues/binance/errors.cpp", "reads -1007 and 503 as refusals"}.on(
        "binance"),
    mutant{"binance_fresh_window", "actors/venues/binance/order_requests.cpp",
           "signs a window of a minute, whatever the deadline", "placed_late"}
        .on("binance"),
    mutant{"binance_key_deleted", "actors/venues/binance/listen_key.cpp", "deletes the listen key",
           "listen_key_deleted"}
        .on("binance"),
    mutant{"binance_order_before_timer", "actors/venues/binance/order_requests.cpp", "sends orders without a countdown",
           "timer_missing"}
        .on("binance"),
    mutant{"binance_polls_whole_account", "actors/venues/binance/queries.cpp",
           "spends the weight of its address on lists of the whole account", "connection_away"}
        .on("binance")
        .from_seed(5'200'000),
    mutant{"rest_order_without_deadline", "actors/venues/bybit/order_requests.cpp",
           "sends an order by REST with a window of a minute, whatever its deadline", "placed_late"}
        .on("bybit")
        .from_seed(7'970'000),
    mutant{"replacement_unrecorded", "actors/session/gate/cancel_queue.cpp",
           "cancels an order that takes no more edits, and does not place it again", "not_restored"}
        .on("binance")
        .from_seed(7'970'000),
    mutant{"start_forgets_budget", "actors/egress/address_table.cpp",
           "uses its address at full speed as soon as it has started", "too_many_requests"}
        .on("okx"),
    // Proxies.
    mutant{"egress_falls_back_to_direct", "actors/session/client_path.cpp", "dials directly when it gets no proxy",
           "egress_direct"}
        .from_seed(proxy_seeds_from),
    mutant{"egress_share_ignored", "actors/egress/address_budget.cpp", "opens sockets beyond its share of an address",
           "egress_sockets"}
        .from_seed(proxy_seeds_from),
    mutant{"egress_requests_unmetered", "actors/egress/address_budget.cpp",
           "sends requests beyond its share of an address", "egress_requests"}
        .from_seed(proxy_seeds_from),
    mutant{"egress_refusal_forgotten", "actors/egress/check_schedule.cpp",
           "tries a key through the proxy that was refused as soon as it has restarted", "refused_key_tried"}
        .from_seed(proxy_seeds_from + 310), // it is rare
    mutant{"egress_ban_evaded", "actors/egress/hold_table.cpp", "takes a banned connection to another address",
           "egress_ban_evaded"}
        .from_seed(proxy_seeds_from),
    mutant{"egress_move_without_logout", "actors/session/exchange_client.cpp",
           "closes a session that changes its proxy", "egress_move_cancelled"}
        .from_seed(proxy_seeds_from),
};

} // namespace cafnode::chaos
