foreach(name IN ITEMS cluster_init containers deploy)
  add_test(NAME ${name} COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py"
                                $<TARGET_FILE_DIR:caf-node>)
  set_tests_properties(${name} PROPERTIES LABELS e2e TIMEOUT 120)
endforeach()
set_tests_properties(deploy PROPERTIES LABELS "e2e;full" TIMEOUT 400 SKIP_RETURN_CODE 77)

foreach(part IN ITEMS the_runbook_stops_all_with_the_first_host_dead the_runbook_stops_all_with_the_first_host_frozen
                      either_token_stops_and_gains_nothing_else a_rollback_of_one_node_asks_at_a_terminal
                      a_lost_exchange_holds_up_no_other a_push_outlives_the_loss_of_an_exchange_that_it_leaves_alone
                      a_chaos_run_and_a_reconcile_spare_other_budgets
                      the_first_halt_of_a_cluster_without_pools_waits_for_no_dead_host)
  add_test(NAME emergencies.${part} COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/emergencies.py"
                                            --bin $<TARGET_FILE_DIR:caf-node> --only ${part})
  set_tests_properties(emergencies.${part} PROPERTIES LABELS "e2e;full" TIMEOUT 240)
endforeach()
set_tests_properties(emergencies.the_runbook_stops_all_with_the_first_host_dead
                     emergencies.either_token_stops_and_gains_nothing_else PROPERTIES LABELS e2e)

set(testnet_init ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/testnet_init.py" --bin $<TARGET_FILE_DIR:cafctl>)
add_test(NAME testnet_init COMMAND ${testnet_init} --skip the_printed_steps_place_an_order_at_each_venue)
add_test(NAME testnet_init_venues COMMAND ${testnet_init} --only the_printed_steps_place_an_order_at_each_venue)
set_tests_properties(testnet_init PROPERTIES LABELS e2e TIMEOUT 120)
set_tests_properties(testnet_init_venues PROPERTIES LABELS "e2e;full" TIMEOUT 400)
