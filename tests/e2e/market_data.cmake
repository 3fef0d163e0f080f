# Market data through the gateway, and a short run of its benchmark.
cafnode_script_test(market_data ${CAFNODE_CLIENT_PYTHON}
  EXTENDED readers_share_one_subscription_that_lingers a_silent_mark_is_confirmed_in_time_for_a_relayed_node)
set_tests_properties(market_data PROPERTIES PROCESSORS 2) # three parts at a time
if(NOT CAFNODE_SANITIZE) # there caf-bench is not built
  add_test(NAME gateway_bench COMMAND caf-bench gateway --rounds 100 --blocks 1)
  set_tests_properties(gateway_bench PROPERTIES LABELS "e2e;full" TIMEOUT 300)
endif()
