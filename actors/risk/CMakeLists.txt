# Strategy keys, leases, limits and halts, and the checks of orders against them.
cafnode_module(risk
  HEADERS lease_timers.hpp
    limit_cache.hpp mark_board.hpp order_check.hpp rate_meters.hpp risk_board.hpp rule_book.hpp rule_codec.hpp
    rule_command.hpp rule_fields.hpp position_book.hpp position_rules.hpp cancel_counts.hpp
    reserve.hpp reserve_rules.hpp account_board.hpp account_view.hpp profit_book.hpp
    closing_rules.hpp target_run.hpp leg_balance.hpp outside_takeover.hpp exit_watch.hpp alert_states.hpp
    funding_shares.hpp holdings.hpp profit_rules.hpp valuation.hpp contradictions.hpp
    market_values.hpp position_prices.hpp rate_table.hpp due_bookings.hpp loss_gap.hpp loss_watch.hpp split_watch.hpp
    outside_rules.hpp operator_closes.hpp trading_state.hpp retired_pools.hpp wallet_check.hpp
    noticed_copy.hpp past_alerts.hpp confirmed_time.hpp host_alerts.hpp
    unlisted_positions.hpp forced_shares.hpp limit_units.hpp key_line.hpp key_planner.hpp holder_fence.hpp
    rule_editors.hpp
  SOURCES lease_timers.cpp mark_board.cpp rate_meters.cpp risk_board.cpp rule_codec.cpp
    position_book.cpp position_rules.cpp account_board.cpp
    leg_balance.cpp closing_rules.cpp funding_shares.cpp
    trading_state.cpp contradictions.cpp split_watch.cpp
    position_prices.cpp rate_table.cpp due_bookings.cpp loss_watch.cpp operator_closes.cpp
    retired_pools.cpp wallet_check.cpp alert_states.cpp past_alerts.cpp
    outside_takeover.cpp unlisted_positions.cpp forced_shares.cpp limit_units.cpp holder_fence.cpp
  POINTS order_check.cpp outside_rules.cpp reserve_rules.cpp rule_book.cpp profit_rules.cpp target_run.cpp
    exit_watch.cpp confirmed_time.cpp holdings.cpp valuation.cpp key_planner.cpp lease_editor.cpp
  DEPS cafnode::base cafnode::orders cafnode::venues
  PRIVATE_DEPS fmt::fmt)
