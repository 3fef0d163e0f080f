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

add_test(NAME shadow_api
  COMMAND ${CAFNODE_CLIENT_PYTHON} "${PROJECT_SOURCE_DIR}/tests/e2e/shadow_api.py" --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(shadow_api PROPERTIES LABELS e2e TIMEOUT 300)

# Bybit's clients. Skipped, too, where there are no network namespaces.
add_test(NAME clients.bybit
  COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/bybit_clients.py"
    $<TARGET_FILE:exchange-sim> "${CMAKE_BINARY_DIR}/clients/bybit")
set_tests_properties(clients.bybit PROPERTIES LABELS clients SKIP_RETURN_CODE 77 TIMEOUT 500)
