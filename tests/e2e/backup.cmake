foreach(part IN ITEMS one_node bad_input fixture_starts cluster_under_flow old_majority_returns cluster_put_back
    largest_log)
  add_test(NAME backup_${part} COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/backup.py"
                                       --bin $<TARGET_FILE_DIR:caf-node> --only ${part})
  set_tests_properties(backup_${part} PROPERTIES LABELS "e2e;full" TIMEOUT 300)
endforeach()
set_tests_properties(backup_one_node backup_bad_input PROPERTIES LABELS e2e)
cafnode_script_test(history ${CAFNODE_CLIENT_PYTHON})
cafnode_script_test(housekeeping ${CAFNODE_CLIENT_PYTHON})
cafnode_script_test(state_folder ${Python3_EXECUTABLE})
cafnode_script_test(restore ${CAFNODE_CLIENT_PYTHON} EXTENDED a_cluster_is_restored_halted
  a_restored_cluster_suspends_its_flatten only_the_latest_log_restores)
cafnode_script_test(flatten_after_reboot ${CAFNODE_CLIENT_PYTHON})
