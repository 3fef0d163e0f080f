# The C++ client passes the scenarios of the Python client, which reach it through client-driver.
cafnode_program(client-driver COLD PRECOMPILED net SOURCES driver.cpp DEPS cafnode::client)
cafnode_program(market-maker COLD PRECOMPILED net
  SOURCES "${PROJECT_SOURCE_DIR}/clients/cpp/examples/market_maker.cpp" DEPS cafnode::client)
set_target_properties(client-driver market-maker PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")

add_test(NAME cpp_client_rules COMMAND ${CAFNODE_CLIENT_PYTHON} "${PROJECT_SOURCE_DIR}/tests/e2e/client_rules.py")
set_tests_properties(cpp_client_rules PROPERTIES LABELS clients TIMEOUT 120)
cafnode_script_test(cpp_client ${CAFNODE_CLIENT_PYTHON}
  EXTENDED the_client_leaves_a_frozen_node the_client_renews_only_for_a_live_loop
    the_client_is_current_and_cancels_without_a_majority the_client_cancels_all_truly_and_spares_the_exit
    waiting_for_the_exchange_is_no_hang a_strategy_is_told_of_its_budget_a_halt_and_an_outage
    channels_that_do_not_exist_give_up_their_places a_blocked_handler_hears_of_its_lease_first
    the_home_is_lost_with_orders_that_the_log_lacks a_filled_order_is_repeated_without_a_wait
    a_home_that_thaws_cancels_nothing a_client_that_follows_its_home_repeats_no_new_order
    exits_wait_for_the_rate_where_other_orders_are_refused a_quoter_outlives_its_homes
    a_client_that_closes_at_a_dead_node_leaves_no_order_behind no_request_overtakes_an_order
    exits_outlive_a_client_that_closes_at_a_dead_node the_client_has_exits_at_every_venue
    a_node_that_comes_later_is_learned)
set_tests_properties(cpp_client cpp_client_extended cpp_client_rules PROPERTIES TIMEOUT 600 COST 1000
  ENVIRONMENT "CAFNODE_CPP_CLIENT=${CMAKE_BINARY_DIR}/tests")

cafnode_test(client_lifetime_tests PRECOMPILED net SOURCES lifetime_test.cpp DEPS cafnode::client)
