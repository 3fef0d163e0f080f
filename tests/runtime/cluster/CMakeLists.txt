cafnode_test(cluster_tests
  SOURCES beat_table_test.cpp beat_test.cpp greeting_test.cpp introducer_test.cpp punctuality_test.cpp silence_test.cpp
          membership_test.cpp seed_names_test.cpp socket_line_test.cpp beat_thread_test.cpp
  DEPS cafnode::cluster
  LABELS unit)

# Agents with CAF's real broker, in virtual time.
cafnode_test(agent_tests SOURCES agent_test.cpp log_desk_test.cpp
  DEPS cafnode::chaos_fixture LABELS unit)

# Both backends of the log; etcd is the model here, and real in the test etcd_contract.
cafnode_test(log_tests
  SOURCES log/contract_test.cpp log/etcd_log_test.cpp log/etcd_model_test.cpp log/etcd_service.cpp
          log/gateway_json_test.cpp log/log_group.cpp
  DEPS cafnode::master cafnode::chaos_etcd cafnode::etcd_gateway
  LABELS unit)

# A program without sanitizers cannot load a library that has them: there all three are the example in C.
set(language python)
if(CAFNODE_SANITIZE)
  set(language c)
endif()
add_executable(standby "${PROJECT_SOURCE_DIR}/docs/examples/heartbeat/standby.c")
target_compile_options(standby PRIVATE -std=c99 -Wall -Wextra -Wpedantic)
target_link_libraries(standby PRIVATE cafnode_heartbeat)
set_target_properties(standby PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests" LINKER_LANGUAGE CXX
  OUTPUT_NAME heartbeat-standby)
add_test(NAME heartbeat_api COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/tests/e2e/heartbeat_api.py"
  $<TARGET_FILE:standby> $<TARGET_FILE_DIR:cafnode_heartbeat> ${language})
set_tests_properties(heartbeat_api PROPERTIES LABELS e2e TIMEOUT 120)
