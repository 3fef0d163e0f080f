# Skipped where etcd is not installed. CAFNODE_ETCD names another build of it.
foreach(part IN ITEMS contract operator outage quota restore_of_etcd restore_with_login change_of_backend
    stored_formats cancel_at_a_node_without_the_log tls_and_login logins_change a_node_far_behind short_transactions
    chaos_scripts)
  add_test(NAME etcd_${part} COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/etcd.py"
                                     --bin $<TARGET_FILE_DIR:caf-node> --only ${part})
  set_tests_properties(etcd_${part} PROPERTIES LABELS "e2e;full" TIMEOUT 900 SKIP_RETURN_CODE 77
    ENVIRONMENT "CAFNODE_LOG_TESTS=$<TARGET_FILE:runtime_tests>")
endforeach()
# Its eight processes need more than a core, and its scripts bound the time of a takeover.
set_tests_properties(etcd_chaos_scripts PROPERTIES RUN_SERIAL TRUE)
set_tests_properties(etcd_operator etcd_stored_formats PROPERTIES LABELS e2e)
