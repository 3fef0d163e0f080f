# caf-chaos against three running nodes, over TLS and with tokens.
add_test(NAME remote_chaos COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/remote_chaos.py"
                                   --bin $<TARGET_FILE_DIR:caf-chaos> workload)
set_tests_properties(remote_chaos PROPERTIES LABELS e2e TIMEOUT 180)
add_test(NAME remote_chaos_faults COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/remote_chaos.py"
                                          --bin $<TARGET_FILE_DIR:caf-chaos>
                                          refusals closed_node faults partitions killed_node killed_runner
                                          stopped others_fills)
# Alone: its scripts bound times of a second.
set_tests_properties(remote_chaos_faults PROPERTIES LABELS "e2e;full" TIMEOUT 600 RUN_SERIAL TRUE)

# Every kind of check fails, and every actor comes back, in each world.
foreach(name simulation_node simulation_pool processes_node processes_pool cluster_pool)
  string(REPLACE "_" ";" words ${name})
  add_test(NAME chaos_checks_${name} COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/chaos_checks.py"
                                             --bin $<TARGET_FILE_DIR:caf-chaos> ${words})
  set_tests_properties(chaos_checks_${name} PROPERTIES LABELS "e2e;full" TIMEOUT 600)
endforeach()
set_tests_properties(chaos_checks_simulation_node chaos_checks_simulation_pool PROPERTIES LABELS e2e)
