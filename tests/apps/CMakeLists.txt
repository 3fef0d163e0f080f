cafnode_test(ctl_tests
  SOURCES ctl/client_test.cpp ctl/config_test.cpp ctl/config_views_test.cpp ctl/fake_node.cpp ctl/fault_test.cpp
          ctl/history_views_test.cpp ctl/order_program_test.cpp ctl/order_views_test.cpp ctl/position_views_test.cpp
          ctl/cluster_views_test.cpp ctl/program_test.cpp ctl/tls_program_test.cpp ctl/tree_test.cpp
          ctl/address_list_test.cpp ctl/views_test.cpp ctl/words_test.cpp program_run.cpp trace/program_test.cpp
  DEPS cafnode::api_structs cafnode::conf cafnode::ctl fmt::fmt
  LABELS unit)

cafnode_test(ctl_egress_tests
  SOURCES ctl/egress_test.cpp ctl/fake_node.cpp program_run.cpp
  DEPS cafnode::api_structs cafnode::ctl fmt::fmt LABELS unit)

cafnode_test(setup_tests SOURCES setup/exchange_check_test.cpp setup/findings_test.cpp setup/host_list_test.cpp
  DEPS cafnode::exchange_check cafnode::setup LABELS unit)

cafnode_test(node_tests
  SOURCES node/control_test.cpp node/ending_bell_test.cpp node/file_plan_test.cpp node/rehearsal_test.cpp
          node/watchdog_test.cpp "${PROJECT_SOURCE_DIR}/tests/control/api_rig.cpp"
  DEPS cafnode::api_structs cafnode::node cafnode::virtual_time cafnode_net_peer fmt::fmt
  LABELS unit)

cafnode_test(alert_sink_tests SOURCES node/alert_sink_test.cpp "${PROJECT_SOURCE_DIR}/apps/node/alert_sink.cpp"
  DEPS cafnode::conf cafnode::control cafnode::net cafnode::observe fmt::fmt
  LABELS unit)

add_test(NAME stop_storm COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/scripts/stop_storm.py"
                                 --bin $<TARGET_FILE_DIR:caf-node> --rounds 10 --patience 4)
add_test(NAME stop_in_time COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/scripts/stop_in_time.py"
                                   --bin $<TARGET_FILE_DIR:caf-node>)
add_test(NAME on_hosts COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/tests/e2e/on_hosts.py"
                               $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(on_hosts PROPERTIES LABELS e2e TIMEOUT 120)
set_tests_properties(stop_storm stop_in_time PROPERTIES LABELS e2e TIMEOUT 300)

cafnode_test(node_parts_tests
  SOURCES node/end_limit_test.cpp node/program_output_test.cpp program_run.cpp
          "${PROJECT_SOURCE_DIR}/apps/node/end_limit.cpp"
  LABELS unit)
add_dependencies(command_tests cafctl caf-node exchange-sim sup-trace)
target_compile_definitions(command_tests PRIVATE
  CAFNODE_CAFCTL="$<TARGET_FILE:cafctl>" CAFNODE_NODE="$<TARGET_FILE:caf-node>"
  CAFNODE_SIM="$<TARGET_FILE:exchange-sim>" CAFNODE_SUP_TRACE="$<TARGET_FILE:sup-trace>")
