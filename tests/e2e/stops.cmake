# Stops and the account's figures on every venue. The tests conformance_ROW of venues.cmake run all scenarios.

set(on_four_venues ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/conformance.py"
                   --bin $<TARGET_FILE_DIR:caf-node> --venue deribit bybit-linear okx-swap binance)
add_test(NAME conformance_stops COMMAND ${on_four_venues} --only a_stop_is_edited_and_fires_once)
add_test(NAME conformance_stops_extended
  COMMAND ${on_four_venues} --only a_stop_fires_while_its_node_is_down a_stop_outlives_cancel_on_disconnect
          stats_and_candles_follow_the_market margin_and_funding_are_the_exchanges)
add_test(NAME conformance_outside
  COMMAND ${on_four_venues} --only a_close_by_hand_is_told_and_limits_hold_for_both_sizes)
add_test(NAME conformance_renames COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/conformance.py"
  --bin $<TARGET_FILE_DIR:caf-node> --venue bybit-linear
  --only a_renamed_connection_keeps_its_positions a_position_stays_with_its_account_when_the_name_goes_to_another)
set_tests_properties(conformance_stops conformance_stops_extended conformance_outside conformance_renames
  PROPERTIES LABELS e2e TIMEOUT 400)
cafnode_extended(conformance_stops_extended)
