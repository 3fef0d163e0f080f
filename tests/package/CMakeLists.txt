# The library as its users have it: installed, moved, found by another project; and built as a part of one.
set(cafnode_package_flags "")
if(CAFNODE_SANITIZE)
  set(cafnode_package_flags "-fsanitize=${CAFNODE_SANITIZE} -fno-sanitize-recover=all -fno-sanitize=null,vptr")
endif()

foreach(check IN ITEMS installed headers library_only subproject client)
  add_test(NAME package.${check}
    COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/package_test.py" ${check}
      --source "${PROJECT_SOURCE_DIR}" --build "${PROJECT_BINARY_DIR}" --work "${PROJECT_BINARY_DIR}/package/${check}"
      --cmake "${CMAKE_COMMAND}" --generator "${CMAKE_GENERATOR}" --compiler "${CMAKE_CXX_COMPILER}"
      --c-compiler "${CMAKE_C_COMPILER}" --build-type "${CMAKE_BUILD_TYPE}" "--flags=${cafnode_package_flags}"
      "--ccache=${CAFNODE_CCACHE}")
  set_tests_properties(package.${check} PROPERTIES LABELS package TIMEOUT 300)
endforeach()
cafnode_extended(package.library_only package.subproject package.client)

# The programs as operators have them.
add_test(NAME package.alert_rules COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/monitoring_test.py" rules)
add_test(NAME package.metrics COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/monitoring_test.py" metrics
                                      $<TARGET_FILE_DIR:caf-node>)
add_test(NAME package.scrape COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/monitoring_test.py" scrape
                                     $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(package.alert_rules package.metrics package.scrape
  PROPERTIES LABELS package TIMEOUT 120 SKIP_RETURN_CODE 77)
if(CAFNODE_INSTALL AND NOT CAFNODE_SANITIZE) # caf-bench is not built there
  foreach(check IN ITEMS tree demo unit deb)
    add_test(NAME package.${check}
      COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/install_test.py" ${check} "${PROJECT_BINARY_DIR}")
    set_tests_properties(package.${check} PROPERTIES LABELS package TIMEOUT 600 SKIP_RETURN_CODE 77)
  endforeach()
  foreach(check IN ITEMS paths guide demo uses)
    add_test(NAME package.manual_${check}
      COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py" ${check} "${PROJECT_BINARY_DIR}")
    set_tests_properties(package.manual_${check} PROPERTIES LABELS package TIMEOUT 300)
  endforeach()
  set_tests_properties(package.demo package.manual_guide PROPERTIES RUN_SERIAL TRUE) # they take the usual ports
  set_tests_properties(package.manual_uses PROPERTIES RUN_SERIAL TRUE) # its cafctl has no address
  set_tests_properties(package.manual_demo PROPERTIES RUN_SERIAL TRUE LABELS "package;full" TIMEOUT 1200)
  set_tests_properties(package.deb package.manual_guide PROPERTIES LABELS "package;full")
endif()
