cafnode_test(pool_tests
  SOURCES banned_node_test.cpp claims_test.cpp coordinator_test.cpp distribution_test.cpp drawn_entries_test.cpp
    fitness_test.cpp pool_config_test.cpp pool_state_test.cpp queue_rescue_test.cpp recovery_test.cpp
    rollback_test.cpp cancel_bound_test.cpp cancel_quota_test.cpp
    edits_and_cancels_test.cpp order_stream_test.cpp pool_risk_test.cpp
    key_positions_test.cpp pool_profit_test.cpp
    set_aside_test.cpp
    live_change_test.cpp pool_planner_test.cpp
    health_test.cpp hedge_book_test.cpp hedge_plan_test.cpp
    closed_link_test.cpp evacuation_test.cpp spare_plan_test.cpp topology_test.cpp trend_test.cpp direct_test.cpp
    answer_watch_test.cpp witness_book_test.cpp block_uses_test.cpp stored_alarms_test.cpp
  DEPS cafnode::consensus cafnode::control cafnode::pool_orders LABELS unit TIMEOUT 400
  EXTENDED "*of the best by exhaustive search*")
