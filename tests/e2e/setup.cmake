foreach(name IN ITEMS cluster_init containers deploy)
  add_test(NAME ${name} COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py"
                                $<TARGET_FILE_DIR:caf-node>)
  set_tests_properties(${name} PROPERTIES LABELS e2e TIMEOUT 120)
endforeach()
set_tests_properties(deploy PROPERTIES LABELS "e2e;full" TIMEOUT 400 SKIP_RETURN_CODE 77)
