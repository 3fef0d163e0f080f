# The OpenAPI document that a node serves, held against what real nodes answer.
add_test(NAME api_described COMMAND ${CAFNODE_CLIENT_PYTHON} -B "${CMAKE_CURRENT_SOURCE_DIR}/described.py"
                                    --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(api_described PROPERTIES LABELS e2e TIMEOUT 300)
