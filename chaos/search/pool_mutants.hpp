#pragma once

#include "chaos/driver/mutant.hpp"
#include "chaos/plan/proxy_plan.hpp"
#include "chaos/run/pool_plan.hpp"

#include <array>

namespace cafnode::chaos {

/// A wrong behaviour of the pools that can be switched on.
using pool_mutant = driver::mutant;

inline constexpr std::array pool_mutants{
    pool_mutant{"sent_uncommitted", "actors/pool/berth.cpp", "sends an order before the log has its plan"},
    pool_mutant{"answered_uncommitted", "trading/pools/order_desk.cpp",
                "answers before the log has what the answer rests on"},
    pool_mutant{"stale_tenure_writes", "actors/pool/state/pool_state.cpp",
                "takes records of a node that has lost the connection"},
    pool_mutant{"batch_skipped", "actors/pool/state/pool_state.cpp", "takes a batch though the one before it was lost"},
    pool_mutant{"id_unclaimed", "actors/pool/state/pool_state_orders.cpp", "lets two connections place one id"},
    pool_mutant{"block_unswept", "actors/session/gate/block_sweeper.cpp",
                "does not look for orders that left ahead of their records"},
    pool_mutant{"stray_unnamed", "actors/session/gate/block_sweeper.cpp",
                "does not know such an order when its user asks again"},
    pool_mutant{"late_edit_passes", "trading/pools/edit_guard.cpp", "lets an edit that was held up undo a later one"},
    pool_mutant{"edit_drops_post_only", "actors/session/gate/admission_queue.cpp",
                "lets an edited order take, which was to be post-only", "flags_dropped"},
    pool_mutant{"siblings_adopted", "actors/orders/ledger_news.cpp",
                "takes over orders that others have placed on its account", "others_touched"},
    pool_mutant{"cancel_needs_owner", "trading/pools/cancel_relay.cpp", "lets only its owner cancel an order",
                "cancel_late"},
    pool_mutant{"cancel_waits_for_list", "actors/session/gate/cancel_queue.cpp",
                "cancels an order in doubt only after a query has found it", "cancel_late"}
        .on("bybit"),
    pool_mutant{"unanswered_cancel_dropped", "trading/pools/order_router.cpp",
                "gives a cancel up that has not reached its owner in time", "cancel_refused"},
    pool_mutant{"share_ignored", "actors/pool/tenancy.cpp", "spends the whole account on each node"},
    pool_mutant{"share_taken_unseen", "actors/pool/state/pool_state.cpp",
                "gives a share away before its node has heard of that"},
    pool_mutant{"closed_is_dead", "actors/pool/plan/coordinator.cpp", "gives away the share of a node that is cut off"},
    pool_mutant{"share_taken_early", "actors/pool/plan/coordinator.cpp", "gives a share away before its lease is over"},
    pool_mutant{"cancel_share_ignored", "actors/pool/cancel_quota.cpp", "uses all cancels of the account on each node",
                "I11_account_overdrawn"}
        .on("bybit")
        .from_seed(halt_seeds_from),
    pool_mutant{"refusal_not_shared", "actors/egress/refusal_table.cpp",
                "tries a key that was refused at the last owner", "refused_key_tried"},
    pool_mutant{"caught_up_fills_unpublished", "actors/pool/pool_log.cpp",
                "publishes no fill that it reads while it catches up", "fill_untold"},
    pool_mutant{"loss_unnoticed", "actors/pool/plan/coordinator.cpp", "waits for a lost node to come back"},
    pool_mutant{"moved_without_logout", "actors/pool/tenancy.cpp", "closes a connection that is being moved"},
    pool_mutant{"fill_uncovered", "actors/pool/state/pool_state_orders.cpp", "owes no cover for a fill"},
    pool_mutant{"position_unchecked", "actors/risk/order_check.cpp", "does not check the position in the log",
                "risk_position"},
    pool_mutant{"liquidation_unreported", "actors/session/position_news.cpp", "keeps a liquidation from the rules",
                "liquidation_untold"}
        .on("bybit")
        .from_seed(strategy_seeds_from),
    pool_mutant{"liquidation_in_baseline", "actors/session/gate/position_monitor.cpp",
                "takes a liquidation that no node has heard of for an earlier holding", "liquidation_untold"}
        .on("bybit")
        .from_seed(strategy_seeds_from + 110),
    pool_mutant{"liquidation_ignored", "actors/risk/order_check.cpp", "lets a limit rest on an uncertain position",
                "liquidation_passed"}
        .on("bybit")
        .from_seed(strategy_seeds_from),
    pool_mutant{"foreign_trade_unreported", "actors/session/position_news.cpp",
                "keeps the trades of others from the rules", "rows_wrong"}
        .from_seed(strategy_seeds_from),
    pool_mutant{"foreign_trade_counted_again", "actors/risk/outside_rules.cpp",
                "counts a trade of others once for each node that has heard it", "rows_wrong"}
        .from_seed(strategy_seeds_from),
    pool_mutant{"open_amount_left_counted", "actors/orders/ledger_written.cpp",
                "keeps counting the open amount that an order had before its fill", "state_inconsistent"},
    pool_mutant{"doubt_left_counted", "actors/orders/ledger_written.cpp",
                "keeps counting an order as in doubt after it was found", "state_inconsistent"},
    pool_mutant{"id_left_indexed", "actors/orders/ledger_written.cpp",
                "keeps the ID of a settled order among those of live orders", "state_inconsistent"},
    pool_mutant{"position_doubt_untold", "gateway/native/position_notices.cpp",
                "does not tell a strategy that its position is uncertain", "position_untold"}
        .on("bybit")
        .from_seed(strategy_seeds_from),
    pool_mutant{"position_set_untold", "gateway/native/position_notices.cpp",
                "does not tell a strategy that its position was set", "position_untold"}
        .on("bybit")
        .from_seed(strategy_seeds_from),
    pool_mutant{"position_set_during_fill", "actors/risk/rule_book.cpp",
                "sets a position while a fill is on its way, which then counts twice", "position_set_wrong"}
        .on("bybit")
        .from_seed(strategy_seeds_from),
    pool_mutant{"position_set_unchecked", "actors/risk/order_check.cpp",
                "checks a limit against the fills alone, after the position was set", "risk_position"}
        .on("bybit")
        .from_seed(strategy_seeds_from + 130),
    pool_mutant{"rate_unchecked", "actors/risk/order_check.cpp", "does not count a scope's orders and edits",
                "risk_rate"},
    pool_mutant{"reducing_limited", "actors/risk/order_check.cpp", "holds reduce-only orders to every limit",
                "reducing_refused"},
    pool_mutant{"contract_size_guessed", "actors/risk/order_check.cpp", "values an order without the instrument list",
                "risk_value_unfounded"}
        .from_seed(strategy_seeds_from),
    pool_mutant{"cover_remainder_lost", "actors/pool/state/pool_state_orders.cpp",
                "drops cover that is too little for an order", "cover_wrong"}
        .on("bybit"),
    pool_mutant{"edit_unchecked", "actors/risk/order_check.cpp", "holds edits to no limit", "risk_amount"},
    pool_mutant{"restore_unchecked", "actors/risk/order_check.cpp", "holds restores to no limit", "risk_collar"},
    pool_mutant{"split_unchecked", "trading/pools/order_router_choice.cpp",
                "splits an order that is too large into parts that pass", "risk_amount"}
        .from_seed(1'100), // it is rare
    pool_mutant{"halt_ignored", "actors/risk/order_check.cpp", "places orders under a halt", "halt_passed"},
    pool_mutant{"halt_cancels_nothing", "actors/risk/order_check.cpp", "lets orders rest that a halt ends",
                "halt_outlived"},
    pool_mutant{"old_change_applies", "actors/risk/rule_book.cpp", "lets a late resume lift a newer halt",
                "halt_passed"}
        .from_seed(halt_seeds_from),
    pool_mutant{"halt_acknowledged_early", "trading/pools/rule_writer.cpp",
                "acknowledges a halt that a node has not read", "halt_passed"}
        .from_seed(halt_seeds_from),
    pool_mutant{"halt_waits_for_master", "trading/pools/rule_writer.cpp",
                "cancels nothing for a halt that the log lacks", "halt_needs_master"}
        .from_seed(halt_seeds_from),
    pool_mutant{"lease_waits_for_master", "trading/pools/rule_writer.cpp",
                "cancels nothing when a lease runs out without a master", "lease_needs_master"}
        .from_seed(halt_seeds_from),
    pool_mutant{"lost_lease_kept", "actors/pool/state/pool_state.cpp", "keeps the leases of a lost node", "lease_late"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"lease_end_ignored", "actors/pool/state/pool_state_orders.cpp", "cancels nothing when a lease ends",
                "lease_outlived"},
    pool_mutant{"key_position_unsaved", "actors/orders/fill_sums.cpp",
                "leaves the positions that limits use out of a checkpoint"},
    pool_mutant{"stream_numbers_unsaved", "actors/orders/order_stream.cpp",
                "leaves the stream's numbers out of a checkpoint", "stream_gap"},
    pool_mutant{"stream_position_unsaved", "actors/orders/position_table.cpp",
                "leaves the keys' positions out of the table that it makes of a checkpoint", "stream_snapshot"},
    pool_mutant{"loss_shown_cancelled", "actors/orders/order_stream.cpp",
                "shows an order as cancelled that is placed again", "stream_not_final"},
    pool_mutant{"resume_skips_missed", "gateway/native/order_methods.cpp",
                "resumes a client's stream without the events that it has missed", "stream_gap"},
    pool_mutant{"resume_repeats_last", "gateway/native/order_methods.cpp",
                "resumes a client's stream with the last event that it has read", "stream_gap"},
    pool_mutant{"order_without_lease", "gateway/native/order_methods.cpp",
                "passes a client's order on without its session's lease", "lease_early"},
    pool_mutant{"lease_end_told_early", "gateway/native/order_methods.cpp",
                "tells a client that its lease has ended while a renewal can still save it", "lease_passed"}
        .from_seed(805), // it is rare
    pool_mutant{"pool_halt_untold", "gateway/native/status_reader.cpp",
                "does not tell a strategy that its pool is halted", "halt_untold"},
    pool_mutant{"resume_untold", "gateway/native/status_reader.cpp", "does not tell a strategy that a halt is lifted",
                "resume_untold"},
    pool_mutant{"outage_untold", "gateway/native/status_reader.cpp",
                "tells a strategy of its connections only when it subscribes", "outage_untold"},
    pool_mutant{"copy_of_all_pools", "actors/orders/order_stream.cpp",
                "shows a read-only key the orders of other pools", "copy_leak"},
    pool_mutant{"copy_of_keys_only", "actors/orders/order_stream.cpp",
                "hides the orders of operators and hedges from a read-only key", "copy_incomplete"},
    pool_mutant{"copy_numbers_unsaved", "actors/orders/order_stream.cpp",
                "leaves the numbers of each pool's events out of a checkpoint"}
        .from_seed(strategy_seeds_from),
    pool_mutant{"ahead_without_deadline", "actors/session/gate/admission_queue.cpp",
                "sends ahead what is valid beyond the block", "outside_block"}
        .from_seed(direct_seeds_from),
    pool_mutant{"known_id_before_sweep", "trading/pools/order_desk.cpp",
                "places a repeated ID before the sweep is over", "I1_one_id_two_orders"}
        .from_seed(direct_seeds_from),
    pool_mutant{"sweep_without_lag", "actors/session/gate/block_sweeper.cpp",
                "sweeps before the block and the lag are over"}
        .from_seed(direct_seeds_from),
    pool_mutant{"sweep_with_one_lag", "actors/session/gate/block_sweeper.cpp",
                "reads the closed orders right after the open ones"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"sweep_skips_closed", "actors/session/gate/block_sweeper.cpp",
                "does not look for a home's orders that have ended"}
        .from_seed(direct_seeds_from),
    pool_mutant{"id_at_any_connection", "actors/pool/state/pool_tables.cpp",
                "lets any connection place an ID that the home may have sent", "I1_one_id_two_orders"}
        .from_seed(direct_seeds_from),
    pool_mutant{"repeat_goes_ahead", "trading/pools/order_desk.cpp", "sends a repeated order ahead of the log",
                "I1_one_id_two_orders"}
        .from_seed(direct_seeds_from),
    pool_mutant{"bar_answered_early", "trading/pools/order_desk.cpp",
                "answers the cancel of an unused ID before the log has it", "I3_lives_after_cancel"}
        .from_seed(direct_seeds_from),
    pool_mutant{"bar_before_sweep", "trading/pools/order_desk.cpp", "takes an ID for unused before the sweep is over"}
        .from_seed(direct_seeds_from),
    pool_mutant{"lost_cancel_answered_early", "actors/session/gate/early_news.cpp",
                "answers the cancel of a lost order before the log has it"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"cancel_taken_for_loss", "actors/session/gate/cancel_explainer.cpp",
                "restores an order that a lost home has cancelled"}
        .on("binance")
        .from_seed(aimed_seeds_from),
    pool_mutant{"unconfirmed_restored", "actors/orders/ledger.cpp",
                "restores an order whose acknowledgement the log lacks"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"inherited_edited_at_once", "actors/pool/state/pool_state_orders.cpp",
                "edits an order that a lost home may still edit"}
        .on("bybit")
        .from_seed(aimed_seeds_from),
    pool_mutant{"edit_held_for_new_owner", "trading/pools/order_router.cpp",
                "keeps an edit for the successor of a home", "I3_edit_undone"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"restored_with_logged_terms", "actors/orders/ledger_news.cpp",
                "restores an order without the edit that went ahead", "I3_edit_undone"}
        .from_seed(direct_seeds_from),
    pool_mutant{"ahead_without_reserve", "actors/risk/reserve_rules.cpp", "sends ahead whatever the reserves are"}
        .from_seed(direct_seeds_from),
    pool_mutant{"reducing_without_reserve", "actors/risk/reserve_rules.cpp",
                "sends a reduce-only order ahead whatever the reserves are"}
        .from_seed(direct_seeds_from),
    pool_mutant{"reserve_not_counted", "actors/risk/order_check.cpp",
                "lets other orders use what is reserved for the home"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"reserve_dropped_at_takeover", "actors/pool/state/reserve_book.cpp",
                "frees the reserves of a lost home before the sweep", "risk_position"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"unlogged_release_reused", "actors/pool/block_holder.cpp",
                "uses the room of a cancel that the log does not have"}
        .from_seed(direct_seeds_from),
    pool_mutant{"standing_reserve_unchecked", "actors/pool/block_holder.cpp",
                "uses a standing reserve in an instrument whose limit has no room", "risk_position"}
        .from_seed(direct_seeds_from),
    pool_mutant{"standing_reserve_not_counted", "actors/pool/state/pool_tables.cpp",
                "lets other orders use the home's standing reserve", "risk_position"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"family_swept_by_name", "actors/session/gate/block_sweeper.cpp",
                "reads only the lists of the instruments that a block names, and not those of its families"}
        .from_seed(family_seeds_from),
    pool_mutant{"spare_code_ignored", "actors/session/gate/ledger_writer.cpp",
                "takes a lost home's order for nobody's if its key had a spare code"}
        .from_seed(direct_seeds_from),
    pool_mutant{"edit_growth_free", "actors/session/gate/risk_check.cpp",
                "lets an edit grow an order without a reserve"}
        .from_seed(direct_seeds_from),
    pool_mutant{"late_record_unchecked", "actors/pool/state/pool_state_orders.cpp",
                "lets an order rest that went ahead of a halt or of its lease's end"}
        .from_seed(aimed_seeds_from),
    pool_mutant{"found_order_adopted", "actors/pool/state/pool_state_orders.cpp",
                "adopts an order of a lost home that the log lacks", "found_order_lives"}
        .on("bybit")
        .from_seed(direct_seeds_from),
    pool_mutant{"home_numbers_fills", "gateway/native/order_methods.cpp", "numbers an early fill", "stream_gap"}
        .from_seed(direct_seeds_from),
    pool_mutant{"logged_fill_told_early", "trading/pools/fill_forwarder.cpp",
                "tells another node's fill as early although its own log has it", "early_fill_late"}
        .from_seed(direct_seeds_from),
    pool_mutant{"config_unstaged", "control/rollout/rules.cpp", "lets all nodes take a new version at once",
                "config_spread"},
    pool_mutant{"config_failure_ignored", "control/rollout/rules.cpp", "goes on with a rollout that failed on a node",
                "config_spread"}
        .from_seed(push_seeds_from),
    pool_mutant{"config_nack_ignored", "control/rollout/push_request.cpp", "rolls out what a node has refused",
                "config_nack_passed"}
        .from_seed(push_seeds_from),
    pool_mutant{"config_not_caught_up", "control/rollout/follower.cpp",
                "leaves a node that was away on its old version", "config_diverged"}
        .from_seed(push_seeds_from),
    pool_mutant{"egress_claims_ignored", "actors/egress/share_ledger.cpp",
                "takes the whole share of an address on each node", "egress_requests"}
        .from_seed(proxy_seeds_from),
    pool_mutant{"spares_unbounded", "actors/pool/plan/spare_plan.cpp", "keeps more spares than the account allows",
                "spares_exceed"}
        .from_seed(spare_seeds_from),
    pool_mutant{"alarm_of_old_owner", "actors/session/gate/gate_core.cpp",
                "raises an alarm about what the connection's next owner does", "alarm_unfounded"},
    pool_mutant{"own_cancel_is_alarm", "actors/session/gate/cancel_explainer.cpp",
                "raises an alarm for a cancel that another node has sent", "alarm_unfounded"}
        .on("binance"),
    pool_mutant{"ahead_under_later_block", "trading/pools/order_desk.cpp",
                "sends an order ahead that has waited while its home had no block", "I1_one_id_two_orders"}
        .on("deribit")
        .from_seed(reconnect_seeds_from),
    pool_mutant{"obstacles_unwatched", "actors/session/obstacle_watch.cpp",
                "calls a connection healthy that can send no order", "healthy_untrue"}
        .on("okx")
        .from_seed(halt_seeds_from),
    pool_mutant{"okx_timer_without_permit", "actors/venues/okx/cancel_timer.cpp", "renews the timer without the lease",
                "timer_unpermitted"}
        .on("okx"),
    pool_mutant{"okx_timer_retried_early", "actors/venues/okx/cancel_timer.cpp",
                "asks for the timer again within the second in which it was refused", "too_many_requests"}
        .on("okx"),
    pool_mutant{"binance_timer_without_permit", "actors/venues/binance/countdown.cpp",
                "renews the countdown without the lease", "timer_unpermitted"}
        .on("binance"),
    pool_mutant{"timer_set_before_logged", "actors/session/exchange_client_orders.cpp",
                "sets a countdown before the log has its deadline", "I3_lost"}
        .from_seed(2060) // it is rare
        .on("binance"),
    pool_mutant{"egress_ban_cut_short", "actors/egress/share_agent.cpp",
                "dials in the last second of a ban that another node has heard", "egress_ban_ignored"}
        .from_seed(proxy_seeds_from),
    pool_mutant{"egress_probes_apart", "actors/session/connection_sockets.cpp",
                "probes from another address while the probe of another node is banned", "egress_ban_evaded"}
        .from_seed(proxy_seeds_from),
    pool_mutant{"egress_drain_untold", "actors/session/client_path.cpp",
                "stays on a drained proxy for its orders, and does not say so", "egress_drain_ignored"}
        .from_seed(proxy_seeds_from),
    pool_mutant{"egress_drain_cancels_orders", "actors/session/client_path.cpp",
                "leaves a drained proxy although that cancels orders", "egress_move_cancelled"}
        .from_seed(proxy_seeds_from),
};

inline constexpr std::array etcd_mutants{
    driver::mutant{"etcd_write_unfenced", "runtime/consensus/etcd/log_writer.cpp", "writes without conditions"},
    driver::mutant{"etcd_renewal_unfenced", "runtime/consensus/etcd/log_writer.cpp", "renews a lease without its claim",
                   "two_masters"},
    driver::mutant{"etcd_lease_not_awaited", "runtime/consensus/etcd/log_writer.cpp",
                   "acts before the last master's lease has ended", "two_masters"},
    driver::mutant{"etcd_gap_ignored", "runtime/consensus/etcd/log_mirror.cpp",
                   "goes on after its watch has left a revision out"},
};

inline constexpr std::array hedge_mutants{
    driver::mutant{"hedge_remainder_lost", "actors/pool/state/hedge_book.cpp", "drops what is less than a lot",
                   "hedge_not_once"},
    driver::mutant{"hedge_unfilled_lost", "actors/pool/state/hedge_book.cpp", "drops what a hedge order has not filled",
                   "hedge_not_once"},
    driver::mutant{"hedge_doubt_owed_again", "actors/pool/state/hedge_book.cpp",
                   "places a hedge again while its first order is in doubt", "hedge_not_once"},
    driver::mutant{"hedge_unlimited", "actors/risk/order_check.cpp", "holds hedge orders to no limit",
                   "hedge_over_limit"},
    driver::mutant{"hedge_unvalued", "actors/pool/plan/hedge_plan.cpp",
                   "does not compare a hedge's value with its fill's", "hedge_overvalued"},
    driver::mutant{"hedge_source_guessed", "actors/pool/plan/hedge_plan.cpp",
                   "hedges without the contract size of the fill", "hedge_overvalued"}
        .from_seed(264), // it is rare
    driver::mutant{"hedge_uncut", "actors/pool/plan/hedge_plan.cpp", "sends more than the exchange's largest order",
                   "hedge_left"},
    driver::mutant{"hedge_hedged_again", "actors/pool/state/pool_state_orders.cpp", "hedges the fill of a hedge",
                   "hedge_hedged_again"},
    driver::mutant{"id_only_in_its_pool", "actors/pool/state/pool_tables.cpp",
                   "lets one ID of a key make an order in each pool", "id_in_two_pools"},
    driver::mutant{"id_ahead_in_two_pools", "trading/pools/order_desk.cpp",
                   "sends an ID ahead of the log that another pool may take", "id_in_two_pools"},
    driver::mutant{"closing_fill_left_out", "actors/pool/state/closing_fills.cpp",
                   "does not hedge the fills of a flatten", "hedge_outlives_position"},
    driver::mutant{"position_by_pool", "actors/pool/state/pool_tables.cpp",
                   "gives a key its whole limit in each pool of an account", "limit_passed_in_account"},
    driver::mutant{"limit_unit_ignored", "actors/risk/order_check.cpp",
                   "applies a limit to orders that are in another unit", "limit_in_other_unit"},
    driver::mutant{"position_over_accounts", "actors/pool/state/pool_tables.cpp",
                   "holds the sum over a key's accounts to its limit", "limit_shared_by_accounts"}
        .from_seed(26), // both exchanges must have one name for their instruments
};

/// Those of `caf-chaos accounts`.
inline constexpr std::array account_mutants{
    driver::mutant{"fee_uncounted", "actors/risk/profit_rules.cpp", "leaves the fees of fills out of the profit",
                   "profit_wrong"},
    driver::mutant{"payment_known_by_time", "actors/risk/profit_rules.cpp",
                   "drops a payment that is listed after another of its time", "profit_wrong"},
    driver::mutant{"unknown_word_valued", "actors/risk/valuation.cpp",
                   "states a profit after a booking that it does not know", "booking_unmarked"},
    driver::mutant{"day_begins_at_next_price", "actors/risk/profit_rules.cpp",
                   "forgives what is lost in an outage over midnight", "day_wrong"},
    driver::mutant{"host_clock_trusted", "actors/risk/confirmed_time.cpp",
                   "lets the trading day go by the host's clock", "day_by_wrong_clock"},
    driver::mutant{"loss_gap_ignored", "actors/risk/order_check.cpp",
                   "lets a key add risk while its loss limit lacks a price", "risk_beyond_loss"},
};

/// Those of `caf-chaos protection`.
inline constexpr std::array protection_mutants{
    driver::mutant{"target_given_up", "actors/risk/target_run.cpp", "ends a flatten once it is overdue", "closed_late"},
    driver::mutant{"stop_rest_left", "actors/risk/exit_watch.cpp", "leaves open what a stop could not close",
                   "closed_late"},
    driver::mutant{"exit_not_trimmed", "actors/risk/exit_watch.cpp", "lets a stop sell another key's position",
                   "closed_others"},
    driver::mutant{"old_target_revived", "actors/risk/rule_book.cpp", "goes on with the flatten of a backup",
                   "past_traded"},
    driver::mutant{"stall_ignored", "apps/assembly/node_assembly.cpp",
                   "gives the node's actors no bound on their progress", "stall_outlived"},
    driver::mutant{"loss_check_never_expires", "actors/session/gate/risk_check.cpp",
                   "takes a frozen guard's word that the loss limits are checked", "risk_unguarded"},
    driver::mutant{"stop_rest_refilled", "actors/risk/holdings.cpp", "takes no fill from the rest of a stop",
                   "request_overfilled"},
    driver::mutant{"exit_not_cut", "actors/orders/exit_room.cpp", "holds an exit only to the account's position",
                   "exit_beyond_holder"},
    driver::mutant{"lone_node_ignores_others", "actors/pool/lone_count.cpp", "closes alone while the others trade on",
                   "closed_other_amount"},
    driver::mutant{"fruitless_tries_unpaced", "actors/risk/target_run.cpp", "gives tries that cannot trade no budget",
                   "tries_unpaced"},
    driver::mutant{"own_connection_opens", "actors/session/gate/holder_check.cpp",
                   "lets a cluster node's own connection open a position", "opened_beside_pools"},
};

/// Those of `caf-chaos takeover`.
inline constexpr std::array takeover_mutants{
    driver::mutant{"silence_unnoticed", "actors/pool/berth.cpp", "takes an unanswered order for no symptom",
                   "exit_slow"},
    driver::mutant{"exit_not_relayed", "trading/pools/exit_relay.cpp", "leaves an exit with a silent connection",
                   "exit_slow"},
    driver::mutant{"exit_waits_for_sweep", "trading/pools/exit_rules.cpp",
                   "holds a repeated exit back until the sweep has ended", "exit_slow"},
    driver::mutant{"partial_exit_repeated", "trading/pools/exit_rules.cpp",
                   "sends an exit for a part of the position twice", "exit_twice"}
        .on("bybit"),
    driver::mutant{"exit_repeated_beside_entry", "trading/pools/exit_rules.cpp",
                   "sends an exit twice while an entry can fill between the copies", "exit_twice"}
        .on("bybit"),
    driver::mutant{"witness_silent", "trading/pools/witness_relay.cpp",
                   "keeps what it has heard of unlogged orders to itself", "cancel_slow"}
        .on("bybit"),
    driver::mutant{"guard_waits_for_sweep", "actors/risk/target_run.cpp",
                   "closes one of two keys' positions only after the sweep", "exit_slow"},
    driver::mutant{"moved_lease_counted", "trading/pools/rule_writer.cpp",
                   "lets a former home cancel the orders of a strategy that has moved", "moved_orders_cancelled"}
        .on("bybit"),
};

/// Those of `caf-chaos succession`.
inline constexpr std::array succession_mutants{
    driver::mutant{"old_holder_unfenced", "actors/risk/order_check.cpp",
                   "lets the log and the gates take an old holder's request", "old_holder_acted"},
    driver::mutant{"save_unfenced", "actors/risk/lease_editor.cpp", "lets an old holder save", "old_holder_acted"},
    driver::mutant{"stop_cancelled_beside_log", "trading/pools/order_router_choice.cpp",
                   "lets a node that is cut off cancel a holder's protective stop", "old_holder_acted"},
    driver::mutant{"key_passed_at_once", "actors/risk/key_planner.cpp",
                   "passes a key on while a request of its last holder is under way", "old_holder_acted"}
        .on("bybit"),
    driver::mutant{"orders_passed_behind_a_node", "actors/risk/key_planner.cpp",
                   "hands orders over that a node which is cut off may still cancel", "old_holder_acted"}
        .on("binance"),
    driver::mutant{"lost_holder_kept", "actors/risk/key_planner.cpp",
                   "lets a copy wait for the whole lease of a holder whose host is lost", "succession_slow"},
    driver::mutant{"orders_not_handed_over", "actors/risk/lease_editor.cpp", "cancels the orders at a clean exit",
                   "handover_gap"},
};

/// Those of `caf-chaos stops`.
inline constexpr std::array stop_mutants{
    driver::mutant{"fired_stop_waits_again", "actors/orders/stop_rules.cpp",
                   "restores the order of a fired stop as a stop", "stop_fired_twice"}
        .on("bybit"),
    driver::mutant{"refused_edit_ends_stop", "actors/orders/stop_rules.cpp",
                   "gives a stop up that was cancelled for an edit which the exchange refuses", "stop_missing"}
        .on("binance"),
    driver::mutant{"passed_trigger_ends_stop", "actors/orders/stop_rules.cpp",
                   "gives a lost stop up whose trigger the market has passed", "stop_missing"}
        .on("bybit"),
    driver::mutant{"refused_stop_given_up", "actors/orders/stop_rules.cpp",
                   "gives a protective stop up when the exchange refuses to take it again", "stop_missing"}
        .on("binance"),
    driver::mutant{"halt_holds_stops_marker", "actors/session/gate/marker_sender.cpp",
                   "leaves a lost protective stop in doubt during a halt", "stop_missing"}
        .on("binance"),
    driver::mutant{"unfilled_stop_ends", "actors/orders/stop_rules.cpp",
                   "gives up the rest of a market stop that the book could not fill", "stop_missing"}
        .on("bybit"),
    driver::mutant{"protective_stop_ruled", "actors/risk/order_check.cpp",
                   "cancels a protective stop at a halt or the end of a lease", "stop_missing"},
    driver::mutant{"flatten_unchecked", "actors/pool/state/pool_state_orders.cpp",
                   "takes a closing order beyond what its key holds", "flatten_reversed"},
    driver::mutant{"loss_limit_ignored", "actors/risk/rule_book.cpp", "lets a key trade on beyond its loss limit",
                   "loss_limit_missed"},
    driver::mutant{"partner_left_resting", "actors/orders/ledger.cpp", "leaves the other exit of a filled pair",
                   "stop_outlived"},
};

} // namespace cafnode::chaos
