# Market data through the gateway, and a short run of its benchmark.
add_test(NAME market_data COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/market_data.py"
                                  --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(market_data PROPERTIES LABELS e2e TIMEOUT 300)
if(NOT CAFNODE_SANITIZE) # there caf-bench is not built
  add_test(NAME gateway_bench COMMAND caf-bench gateway --rounds 100 --blocks 1)
  set_tests_properties(gateway_bench PROPERTIES LABELS "e2e;full" TIMEOUT 300)
endif()
