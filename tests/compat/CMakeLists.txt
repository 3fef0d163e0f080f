# What earlier releases offered and stored, held against the real programs.
function(cafnode_compat_test name)
  add_test(NAME compat_${name} COMMAND ${CAFNODE_CLIENT_PYTHON} -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py"
                                       --bin $<TARGET_FILE_DIR:caf-node> ${ARGN})
  set_tests_properties(compat_${name} PROPERTIES LABELS e2e TIMEOUT 300)
endfunction()

if(CAFNODE_INSTALL)
  cafnode_compat_test(interface --cmake "${CMAKE_COMMAND}" --build "${PROJECT_BINARY_DIR}")
else()
  cafnode_compat_test(interface)
endif()
if(CAFNODE_SANITIZE) # it asks caf-bench too, which is not built there
  set_tests_properties(compat_interface PROPERTIES DISABLED ON)
endif()
cafnode_compat_test(stored)
cafnode_compat_test(legacy_orders)
cafnode_compat_test(local_pool)
cafnode_compat_test(upgrade)
set_tests_properties(compat_upgrade PROPERTIES LABELS "e2e;full" TIMEOUT 1200 SKIP_RETURN_CODE 77)
