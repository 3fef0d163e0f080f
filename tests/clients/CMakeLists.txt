add_subdirectory(cpp)

# Public client libraries, changed only in the address, against exchange-sim. Skipped where they cannot be installed.
add_test(NAME clients.ccxt
  COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/run_ccxt.py"
    $<TARGET_FILE:exchange-sim> "${CMAKE_BINARY_DIR}/clients/ccxt")
set_tests_properties(clients.ccxt PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 400)

# The gateway's Deribit API. Skipped, too, where there are no network namespaces.
add_test(NAME clients.ccxt_shadow
  COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/ccxt_shadow.py"
    $<TARGET_FILE_DIR:caf-node> "${CMAKE_BINARY_DIR}/clients/ccxt")
set_tests_properties(clients.ccxt_shadow PROPERTIES LABELS "clients;e2e" SKIP_RETURN_CODE 77 TIMEOUT 500)
set_tests_properties(clients.ccxt clients.ccxt_shadow PROPERTIES RESOURCE_LOCK ccxt) # either may install it

cafnode_script_test(shadow_api ${CAFNODE_CLIENT_PYTHON}
  EXTENDED heartbeats_are_asked_for floods_cost_their_sender_alone doubt_is_never_an_error_that_is_final
           an_order_that_never_arrives_is_cancelled orders_end_with_their_bot)
set_tests_properties(shadow_api shadow_api_extended PROPERTIES PROCESSORS 2) # four parts at a time
set_tests_properties(shadow_api clients.ccxt_shadow PROPERTIES COST 1000) # with those of tests/e2e

# A venue's clients from npm. Skipped, too, where there are no network namespaces.
function(cafnode_clients_test venue packages)
  add_test(NAME clients.${venue}
    COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/venue_clients.py"
      $<TARGET_FILE:exchange-sim> "${CMAKE_BINARY_DIR}/clients/${venue}" ${venue} "${packages}" ${ARGN})
  set_tests_properties(clients.${venue} PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 500)
endfunction()

cafnode_clients_test(bybit "bybit-api@4.7.7 ccxt@4.5.92" bybit_api_check.mjs bybit_ccxt_check.mjs)
cafnode_clients_test(binance "binance@3.6.5 @binance/derivatives-trading-usds-futures@38.1.1 ccxt@4.5.92"
  binance_api_check.mjs binance_connector_check.mjs binance_ccxt_check.mjs)
cafnode_clients_test(okx "okx-api@3.2.3 ccxt@4.5.92" okx_api_check.mjs okx_ccxt_check.mjs)
cafnode_extended(clients.ccxt clients.bybit clients.binance clients.okx)
