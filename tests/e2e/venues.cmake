# Tests of the venues beside Deribit, and of all venues together.

# Every venue through the same scenarios; the rows are in conformance_venues.py.
set(conformance ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/conformance.py" --bin $<TARGET_FILE_DIR:caf-node>)
set(two_scenarios ${conformance} --only a_strategy_trades_and_reads_its_account orders_outlive_a_dropped_connection)
add_test(NAME conformance COMMAND ${two_scenarios} --venue deribit bybit-linear okx-swap binance)
add_test(NAME conformance_extended COMMAND ${two_scenarios} --venue bybit-inverse bybit-spot okx-futures okx-spot)
set_tests_properties(conformance conformance_extended PROPERTIES LABELS e2e TIMEOUT 200)
cafnode_extended(conformance_extended)
add_test(NAME exits_need_only_a_login
         COMMAND ${conformance} --venue deribit bybit-linear okx-swap binance
                 --only exits_need_no_first_step a_cancel_needs_neither_the_hosts_clock_nor_a_request_for_the_time)
set_tests_properties(exits_need_only_a_login PROPERTIES LABELS "e2e;full" TIMEOUT 200)
foreach(row deribit bybit-linear bybit-inverse bybit-spot okx-swap okx-futures okx-spot binance)
  add_test(NAME conformance_${row} COMMAND ${conformance} --venue ${row})
  set_tests_properties(conformance_${row} PROPERTIES LABELS "e2e;full" TIMEOUT 1200)
endforeach()

set(exchange_check ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/exchange_check.py"
                   --bin $<TARGET_FILE_DIR:cafctl>)
add_test(NAME exchange_check COMMAND ${exchange_check} --only all_holds_at_bybit)
add_test(NAME exchange_check_full COMMAND ${exchange_check})
set_tests_properties(exchange_check PROPERTIES LABELS e2e TIMEOUT 120 SKIP_RETURN_CODE 77)
set_tests_properties(exchange_check_full PROPERTIES LABELS "e2e;full" TIMEOUT 900 SKIP_RETURN_CODE 77)

set(recordings ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/recordings.py" --bin $<TARGET_FILE_DIR:cafctl>)
add_test(NAME recordings COMMAND ${recordings} --only a_connection_is_recorded_without_secrets)
add_test(NAME recordings_extended COMMAND ${recordings})
set_tests_properties(recordings recordings_extended PROPERTIES LABELS e2e TIMEOUT 400)
cafnode_extended(recordings_extended)

set(four_exchanges ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/four_exchanges.py"
                   --bin $<TARGET_FILE_DIR:caf-node>)
add_test(NAME four_exchanges COMMAND ${four_exchanges} --only each_node_measures_each_exchange)
add_test(NAME four_exchanges_full COMMAND ${four_exchanges})
set_tests_properties(four_exchanges PROPERTIES LABELS e2e TIMEOUT 120)
set_tests_properties(four_exchanges_full PROPERTIES LABELS "e2e;full" TIMEOUT 400)

set(address_bans ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/address_bans.py"
                 --bin $<TARGET_FILE_DIR:caf-node>)
add_test(NAME address_ban COMMAND ${address_bans} --only a_direct_ban_outlasts_a_restart)
add_test(NAME address_bans_all COMMAND ${address_bans})
set_tests_properties(address_ban address_bans_all PROPERTIES LABELS e2e TIMEOUT 400 SKIP_RETURN_CODE 77)
set_tests_properties(address_bans_all PROPERTIES LABELS "e2e;full")

set(hedges ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/hedges.py" --bin $<TARGET_FILE_DIR:caf-node>)
add_test(NAME hedge_takeover COMMAND ${hedges} --only a_killed_executor_hedges_once)
add_test(NAME hedges_all COMMAND ${hedges})
set_tests_properties(hedge_takeover PROPERTIES LABELS e2e TIMEOUT 200)
set_tests_properties(hedges_all PROPERTIES LABELS "e2e;full" TIMEOUT 900)
