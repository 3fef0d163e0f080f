# The real node against the real simulator, over loopback and in real time.
cafnode_test(e2e_tests PRECOMPILED node
  SOURCES config_e2e_test.cpp config_orders_test.cpp config_world.cpp connection_e2e_test.cpp node_world.cpp
          orders_e2e_test.cpp
          "${PROJECT_SOURCE_DIR}/bench/config_bed.cpp" "${PROJECT_SOURCE_DIR}/bench/simulator.cpp"
  DEPS cafnode::chaos_program cafnode::node cafnode::net Boost::json fmt::fmt LABELS e2e TIMEOUT 300)
target_compile_definitions(e2e_tests PRIVATE CAFNODE_SIMULATOR="$<TARGET_FILE:exchange-sim>")
add_dependencies(e2e_tests exchange-sim)

add_test(NAME chaos_node COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/chaos_node.py"
                                 --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(chaos_node PROPERTIES LABELS "e2e;full" TIMEOUT 300)

# caf-node as a later version might be: each member says more of itself, and agents tell what today's do not know.
function(cafnode_later_source source old new)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${source}")
  file(READ "${PROJECT_SOURCE_DIR}/${source}" today)
  string(REPLACE "${old}" "${new}" later "${today}")
  if(later STREQUAL today)
    message(FATAL_ERROR "${source} has no '${old}' any more: say here how its later version differs")
  endif()
  file(CONFIGURE OUTPUT "later/${source}" CONTENT "@later@" @ONLY)
  target_sources(caf-node-later PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/later/${source}")
endfunction()
cafnode_program(caf-node-later PRECOMPILED caf SOURCES $<TARGET_OBJECTS:caf-node> DEPS cafnode::daemon)
target_compile_options(caf-node-later PRIVATE $<$<CONFIG:Release>:-O2>) # g++ 14 refuses the headers of -O2 at -O1
set_target_properties(caf-node-later PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
cafnode_later_source(runtime/cluster/members/greeting.cpp "to(one);" "to(one, std::string{\"and more\"});")
cafnode_later_source(runtime/cluster/node_agent.cpp "process::tell(*this, one.agent(), news);"
  "for (const auto& each : {parcel{parcel_schema::agent, 999}, news}) process::tell(*this, one.agent(), each);")

foreach(name IN ITEMS cluster_hostile dashboard input_forms pools topology)
  cafnode_script_test(${name} ${Python3_EXECUTABLE})
endforeach()
cafnode_script_test(cluster ${Python3_EXECUTABLE} EXTENDED across_the_end_of_a_certificate behind_the_shim)
cafnode_script_test(master ${Python3_EXECUTABLE}
  EXTENDED nothing_acknowledged_is_lost folders_that_are_wrong formed_twice)
cafnode_script_test(quoting ${Python3_EXECUTABLE} EXTENDED without_a_master)
cafnode_script_test(spares ${Python3_EXECUTABLE}
  EXTENDED a_dead_spare_is_given_up a_push_ends_the_spares a_spare_makes_room_for_a_connection)
cafnode_script_test(strategy_api ${CAFNODE_CLIENT_PYTHON}
  EXTENDED waiting_for_the_exchange_is_no_hang bad_input_costs_its_sender_alone)
cafnode_script_test(halts ${CAFNODE_CLIENT_PYTHON}
  EXTENDED a_halt_acts_without_a_master_and_outlives_a_restart a_lease_ends_without_a_master
           a_node_that_is_cut_off_answers_a_halt_soon a_member_that_is_down_is_named_after_a_restart)
cafnode_script_test(exits ${CAFNODE_CLIENT_PYTHON} EXTENDED a_cancel_is_timed_and_a_late_one_fails_the_status)
cafnode_script_test(signals ${CAFNODE_CLIENT_PYTHON}
  EXTENDED a_node_without_a_lease_is_not_ready_and_a_recovery_is_acknowledged
           a_node_that_refuses_the_configuration_says_why a_pool_is_not_healthy_during_maintenance)
cafnode_script_test(strategy_status ${CAFNODE_CLIENT_PYTHON}
  EXTENDED a_strategy_is_told_of_its_budget_a_halt_and_an_outage hung_readers_cost_only_themselves
    a_flood_of_requests_costs_no_heartbeat_and_no_connection
    a_blocked_handler_hears_of_its_lease_first channels_that_do_not_exist_give_up_their_places
    a_read_only_key_gets_an_order_at_any_connection_of_a_cluster)
cafnode_script_test(direct_pool ${CAFNODE_CLIENT_PYTHON}
  EXTENDED a_quoter_outlives_its_homes a_halt_recalls_the_home the_home_is_lost_with_orders_that_the_log_lacks
    a_retry_at_three_nodes_is_one_order a_client_that_lies_about_first_harms_only_its_own_orders
    a_filled_order_is_repeated_without_a_wait a_client_that_follows_its_home_repeats_no_new_order
    a_sweep_does_not_tell_forgotten_fills_again
    a_home_that_thaws_cancels_nothing
    a_client_that_closes_at_a_dead_node_leaves_no_order_behind
    exits_wait_for_the_rate_where_other_orders_are_refused)
cafnode_script_test(rights ${CAFNODE_CLIENT_PYTHON})
cafnode_script_test(chain ${CAFNODE_CLIENT_PYTHON})
cafnode_script_test(strategy_ways ${CAFNODE_CLIENT_PYTHON}
  EXTENDED a_node_that_comes_later_is_learned a_home_returns_after_a_failed_dial)
cafnode_script_test(exclusive_keys ${CAFNODE_CLIENT_PYTHON}
  EXTENDED an_old_copy_is_fenced a_saved_value_is_bounded_and_lasts a_flatten_waits_for_a_successor
           a_copy_on_each_side_of_a_partition)
cafnode_script_test(lost_quota ${CAFNODE_CLIENT_PYTHON})
set_tests_properties(lost_quota PROPERTIES LABELS "e2e;full" SKIP_RETURN_CODE 77 RUN_SERIAL TRUE)
cafnode_script_test(programs ${CAFNODE_CLIENT_PYTHON}
  EXTENDED the_program_follows_the_home a_copy_thaws_after_a_minute the_program_outlives_its_node
           an_unruly_program_is_ended_whole)
cafnode_script_test(strategy_failover ${CAFNODE_CLIENT_PYTHON}
  EXTENDED two_nodes_share_the_last_room a_lease_ends_with_its_node a_halt_outlives_the_cluster
           the_client_leaves_a_frozen_node the_client_renews_only_for_a_live_loop
           the_client_is_current_and_cancels_without_a_majority
           a_thawed_node_spares_newer_orders_from_an_old_cancel_all)
cafnode_check(tree.soak_can_fail ${Python3_EXECUTABLE} scripts/soak_test.py)
add_test(NAME soak_trial
  COMMAND ${CAFNODE_CLIENT_PYTHON} "${PROJECT_SOURCE_DIR}/scripts/soak.py" --trial --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(soak_trial PROPERTIES LABELS "e2e;full" TIMEOUT 600)
add_test(NAME python_client COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/python_client.py")
add_test(NAME client_rules COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/client_rules.py")
set_tests_properties(python_client client_rules PROPERTIES LABELS unit TIMEOUT 60)
add_test(NAME three_machines COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/three_machines.py"
                                     $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(three_machines PROPERTIES LABELS "e2e;full" TIMEOUT 300 SKIP_RETURN_CODE 77)
# Alone: scripts/run.sh takes its usual ports, and its pool has the default, short timeouts.
add_test(NAME tutorial COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/tutorial.py"
                               $<TARGET_FILE_DIR:caf-node>)
add_test(NAME testnet_guide COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/testnet_guide.py"
                                    $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(tutorial testnet_guide PROPERTIES LABELS e2e TIMEOUT 120 RUN_SERIAL TRUE)

add_test(NAME reference_pages COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/scripts/reference_pages.py" --check
                                      $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(reference_pages PROPERTIES LABELS e2e TIMEOUT 120)

# The page in Chromium, on the cluster of scripts/run.sh; and its pure modules.
if(CAFNODE_PAGE AND CAFNODE_NODE AND CAFNODE_NPM)
  add_test(NAME page_units COMMAND ${CAFNODE_NODE} test/units.mjs WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  add_test(NAME page COMMAND ${CAFNODE_NODE} test/page.mjs --short WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  add_test(NAME page_all COMMAND ${CAFNODE_NODE} test/page.mjs WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  add_test(NAME page_supervision COMMAND ${CAFNODE_NODE} test/supervision.mjs
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  add_test(NAME page_at_scale COMMAND ${CAFNODE_NODE} test/scale.mjs WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  add_test(NAME page_facts COMMAND ${CAFNODE_NODE} test/facts.mjs WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  add_test(NAME page_login COMMAND ${CAFNODE_NODE} test/login.mjs WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/web")
  set_tests_properties(page_units PROPERTIES LABELS unit TIMEOUT 60)
  set_tests_properties(page page_all page_supervision page_at_scale page_facts page_login
    PROPERTIES LABELS e2e TIMEOUT 600 RUN_SERIAL TRUE SKIP_RETURN_CODE 77
    ENVIRONMENT "CAFNODE_BIN=${CMAKE_BINARY_DIR}/bin;CAFNODE_SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots")
  set_tests_properties(page_supervision page_at_scale page_facts page_login PROPERTIES LABELS "e2e;full")
  cafnode_extended(page_all)
  add_test(NAME dashboard_bench COMMAND caf-bench dashboard --changes 3 --rounds 5000)
  set_tests_properties(dashboard_bench PROPERTIES LABELS "e2e;full" TIMEOUT 300)
else()
  set(no_page "the page is not built: it needs Node.js, npm and CAFNODE_PAGE")
  cafnode_skipped(unit "${no_page}" page_units)
  cafnode_skipped(e2e "${no_page}" page egress_page)
  cafnode_skipped("e2e;full" "${no_page}" page_all page_supervision page_at_scale page_facts page_login
    dashboard_bench)
endif()

add_test(NAME run_smoke COMMAND "${PROJECT_SOURCE_DIR}/scripts/run.sh" --smoke)
add_test(NAME cluster_bench COMMAND caf-bench cluster --asks 200 --rounds 2 --idle 1 --nodes 3
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME failover_bench COMMAND caf-bench failover --rounds 2 --idle 1 --without-etcd)
add_test(NAME pools_in_trouble COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/pools_in_trouble.py"
                                       --bin $<TARGET_FILE_DIR:caf-node>)
add_test(NAME pool_keys COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/pool_keys.py"
                                --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(pools_in_trouble pool_keys PROPERTIES LABELS "e2e;full" TIMEOUT 400)
add_test(NAME pools_bench COMMAND caf-bench pools --rounds 1
                                  --case master_killed,move,placement,big_takeover,cancel_all,edits,idle_node)
add_test(NAME scale_bench COMMAND caf-bench scale --instruments 200 --rounds 1 --idle 1)
set_tests_properties(run_smoke cluster_bench failover_bench pools_bench scale_bench
                     PROPERTIES LABELS "e2e;full" TIMEOUT 300 ENVIRONMENT "CAFNODE_BIN=${CMAKE_BINARY_DIR}/bin")

# All 20 weeks: the recall of two, with their 80 faults, scatters by 0.03.
add_test(NAME foresight_bench COMMAND caf-bench foresight)
set_tests_properties(foresight_bench PROPERTIES LABELS full TIMEOUT 300 FAIL_REGULAR_EXPRESSION "missed")

# Every shipped script on real processes, as a user runs it. Left out: those that run_smoke and chaos_worlds play, and
# the long ones. Each is a test of its own and mostly waits, so ctest runs them side by side.
set(played_elsewhere smoke lose-a-node lose-the-master pool-smoke
                     kill-one-actor crash-each-actor exchange-maintenance kill-under-load bad-network)
set(long_scripts master-metro master-spread nightly orders pool-soak soak)
file(GLOB chaos_scripts CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/conf/chaos/*.yaml")
foreach(script IN LISTS chaos_scripts)
  cmake_path(GET script STEM name)
  if(NOT name IN_LIST played_elsewhere AND NOT name IN_LIST long_scripts)
    add_test(NAME script_${name} COMMAND caf-chaos run "${script}" --no-color)
    set_tests_properties(script_${name} PROPERTIES LABELS "e2e;full" TIMEOUT 240)
  endif()
endforeach()
cafnode_extended(script_kill-proxies)
set_tests_properties(script_freeze-every-actor PROPERTIES TIMEOUT 600) # each actor takes about 13 s

add_test(NAME chaos_runner COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/chaos_runner.py"
                                   --bin $<TARGET_FILE_DIR:caf-chaos>)
add_test(NAME chaos_worlds COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/chaos_worlds.py"
                                   --bin $<TARGET_FILE_DIR:caf-chaos>)
set_tests_properties(chaos_runner chaos_worlds PROPERTIES LABELS "e2e;full" TIMEOUT 600)
include(market_data.cmake)
foreach(part IN ITEMS pool_changes setup backup remote_chaos demo cluster_config egress venues etcd)
  include(${part}.cmake OPTIONAL)
endforeach()

# These mostly wait. They start first, so that they run beside each other and not beside the tests that compute.
get_property(real_process_tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${real_process_tests} PROPERTIES COST 1000)

cafnode_script_test(service_kills ${CAFNODE_CLIENT_PYTHON}
  EXTENDED no_kill_harms_an_order_of_a_pool a_cancel_all_waits_for_another_nodes_dispatcher)
cafnode_script_test(stalls ${CAFNODE_CLIENT_PYTHON})
include(stops.cmake)
include(losses.cmake)
include(exits.cmake)

# The main job: a cluster from three commands, a push, a chaos script, and orders through a failover.
cafnode_core(local_trial config_set remote_chaos strategy_failover)
