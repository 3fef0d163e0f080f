cafnode_test(session_tests
  SOURCES
    connection_test.cpp credit_pool_test.cpp depot_test.cpp dial_pace_test.cpp drawn_link.cpp drawn_order_test.cpp
    fake_exchange.cpp from_config_test.cpp gap_model_test.cpp gate_policy_test.cpp heartbeat_watch_test.cpp
    instruments_test.cpp link_pulse_test.cpp login_hold_test.cpp notice_test.cpp order_doubts_test.cpp
    order_fields_test.cpp order_hold_test.cpp order_line_test.cpp
    order_ids_test.cpp order_owner_test.cpp account_names_test.cpp
    orders_again_test.cpp orders_test.cpp phase_test.cpp positions_test.cpp
    pulse_absence_test.cpp rate_budget_test.cpp session_world.cpp settings_test.cpp setup_queue_test.cpp
    signals_test.cpp silence_test.cpp spender_test.cpp spent_note_test.cpp stream_watch_test.cpp
    rollback_test.cpp endpoint_budget_test.cpp order_traits_test.cpp cancel_timer_test.cpp renewal_test.cpp
    cancel_route_test.cpp reconnect_reserve_test.cpp
    marker_sender_test.cpp reducing_orders_test.cpp
    quoting_test.cpp reconciler_test.cpp venue_rows_test.cpp wanted_test.cpp write_permit_test.cpp ahead_permit_test.cpp
    trade_searches_test.cpp
  DEPS cafnode::session cafnode::host cafnode::virtual_time LABELS unit
  EXTENDED "*no living link is ever taken for dead*")

# A second venue, so that the contract of venues is no portrait of the first.
cafnode_test(toy_venue_tests
  SOURCES fake_exchange.cpp session_world.cpp toy_key_test.cpp toy_socket_test.cpp toy_venue_test.cpp toy_world.cpp
          recording_test.cpp
          toy_runner_test.cpp ../venues/toy/toy_exchange.cpp ../venues/toy/toy_machine.cpp ../venues/toy/toy_wire.cpp
  DEPS cafnode::session cafnode::virtual_time cafnode::host cafnode_net_peer LABELS unit)
