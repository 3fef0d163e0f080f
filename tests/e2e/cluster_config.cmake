# One configuration for a cluster of real nodes. Each part is a test: they mostly wait, so ctest runs them side by side.
foreach(part IN ITEMS one_push_reaches_all_nodes refusals_change_nothing a_failed_gate_takes_all_nodes_back
                      the_master_is_lost_in_the_middle nodes_catch_up_before_they_are_ready
                      alert_hooks_need_no_restart)
  add_test(NAME cluster_config.${part} COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/cluster_config.py"
                                               --bin $<TARGET_FILE_DIR:caf-node> --only ${part})
  set_tests_properties(cluster_config.${part} PROPERTIES LABELS "e2e;full" TIMEOUT 180)
endforeach()
set_tests_properties(cluster_config.one_push_reaches_all_nodes cluster_config.refusals_change_nothing
                     PROPERTIES LABELS e2e)
add_test(NAME config_set COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/config_set.py"
                                 --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(config_set PROPERTIES LABELS e2e TIMEOUT 180)
add_test(NAME failover_record COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/failover_record.py"
                                      --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(failover_record PROPERTIES LABELS "e2e;full" TIMEOUT 300)
