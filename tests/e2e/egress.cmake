add_test(NAME egress COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/egress.py"
                             --bin $<TARGET_FILE_DIR:caf-node> --only every_kind_carries_orders_and_prices)
set_tests_properties(egress PROPERTIES LABELS e2e TIMEOUT 200 SKIP_RETURN_CODE 77)
add_test(NAME egress_all COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/egress.py"
                                 --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(egress_all PROPERTIES LABELS "e2e;full" TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(NAME egress_doctor COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/egress_doctor.py"
                                    --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(egress_doctor PROPERTIES LABELS e2e TIMEOUT 200 SKIP_RETURN_CODE 77)

set(egress_operator ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/egress_operator.py"
                    --bin $<TARGET_FILE_DIR:caf-node> --only)
add_test(NAME egress_commands COMMAND ${egress_operator} commands_say_what_happened)
add_test(NAME egress_drain COMMAND ${egress_operator} a_drain_is_followed_on_every_node)
set_tests_properties(egress_commands egress_drain PROPERTIES LABELS e2e TIMEOUT 200 SKIP_RETURN_CODE 77)
set_tests_properties(egress_drain PROPERTIES LABELS "e2e;full")
if(CAFNODE_PAGE AND CAFNODE_NODE AND CAFNODE_NPM)
  add_test(NAME egress_page COMMAND ${egress_operator} the_page_shows_another_nodes_proxies)
  set_tests_properties(egress_page PROPERTIES LABELS e2e TIMEOUT 200 SKIP_RETURN_CODE 77
    ENVIRONMENT "NODE=${CAFNODE_NODE};CAFNODE_SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots")
endif()

set(market_rotation ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/market_rotation.py"
                    --bin $<TARGET_FILE_DIR:caf-node>)
add_test(NAME market_group_change COMMAND ${market_rotation} --only it_follows_its_group_without_a_gap)
add_test(NAME market_rotation COMMAND ${market_rotation})
set_tests_properties(market_group_change market_rotation PROPERTIES LABELS e2e TIMEOUT 400 SKIP_RETURN_CODE 77)
set_tests_properties(market_rotation PROPERTIES LABELS "e2e;full")
