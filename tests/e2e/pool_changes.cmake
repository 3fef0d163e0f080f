add_test(NAME pool_changes COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/pool_changes.py"
                                   --bin $<TARGET_FILE_DIR:caf-node> --only live_keys_keep_sockets)
set_tests_properties(pool_changes PROPERTIES LABELS e2e TIMEOUT 300)
add_test(NAME pool_changes_all COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/pool_changes.py"
                                       --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(pool_changes_all PROPERTIES LABELS "e2e;full" TIMEOUT 900)
