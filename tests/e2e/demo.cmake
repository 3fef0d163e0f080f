add_test(NAME service COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/service.py"
                              --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(service PROPERTIES LABELS e2e TIMEOUT 120)
