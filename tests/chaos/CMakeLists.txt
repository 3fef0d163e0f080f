add_subdirectory(driver)
add_subdirectory(judge)
add_subdirectory(members)
add_subdirectory(report)

cafnode_test(chaos_tests
  SOURCES account_test.cpp life_plan_test.cpp life_test.cpp life_trail_test.cpp
    memory_link_test.cpp point_table_test.cpp skewed_clock_test.cpp timeline_test.cpp virtual_disk_test.cpp
    virtual_journal_test.cpp world_test.cpp search/job_pool_test.cpp
    search/search_test.cpp search/shrink_test.cpp proxy_checker_test.cpp proxy_network_test.cpp
    bybit_reports_test.cpp late_arrivals_test.cpp venue_reports_test.cpp pool_run_test.cpp
  DEPS cafnode::chaos_judge cafnode::chaos_run cafnode::chaos_search cafnode::chaos_world Boost::json fmt::fmt
  LABELS unit TIMEOUT 400 EXTENDED "*goes on from chapter to chapter*")
cafnode_test(virtual_gateway_tests
  SOURCES gateway_test.cpp DEPS cafnode::chaos_fixture Boost::json fmt::fmt LABELS unit)
add_subdirectory(script)
add_subdirectory(stage)

# Named points and mutants are in the program that is for them, and in no other.
add_test(NAME points_in_binaries
  COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/scripts/checks/points.py" --binaries $<TARGET_FILE:caf-node>
          $<TARGET_FILE:caf-chaos>)
set_tests_properties(points_in_binaries PROPERTIES LABELS unit)

add_test(NAME chaos_command_line
  COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/command_line.py" --program $<TARGET_FILE:caf-chaos>)
set_tests_properties(chaos_command_line PROPERTIES LABELS unit TIMEOUT 120)
add_test(NAME chaos_large_files
  COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/large_files.py" $<TARGET_FILE:caf-chaos>)
set_tests_properties(chaos_large_files PROPERTIES LABELS unit TIMEOUT 120)
add_test(NAME chaos_schema
  COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/script_schema.py" $<TARGET_FILE:caf-chaos>)
set_tests_properties(chaos_schema PROPERTIES LABELS unit TIMEOUT 60)
add_test(NAME chaos_proxy_checks
  COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/proxy_checks.py" $<TARGET_FILE:caf-chaos>)
set_tests_properties(chaos_proxy_checks PROPERTIES LABELS "e2e;full" TIMEOUT 240)

add_test(NAME market_runs COMMAND caf-chaos market --seeds 80 --processes 1)
set_tests_properties(market_runs PROPERTIES LABELS unit TIMEOUT 120)
# A late ticker on the next connection.
add_test(NAME market_seed_2503 COMMAND caf-chaos market --first 2503 --seeds 1 --processes 1)
# The mark price moves before the first trade.
add_test(NAME market_seed_900974 COMMAND caf-chaos market --first 900974 --seeds 1 --processes 1)
set_tests_properties(market_seed_2503 market_seed_900974 PROPERTIES LABELS unit TIMEOUT 60)
add_test(NAME market_sweep COMMAND caf-chaos market --first 1000 --seeds 4000)
add_test(NAME market_mutants COMMAND caf-chaos market --mutants)
set_tests_properties(market_sweep market_mutants PROPERTIES LABELS "chaos;full" TIMEOUT 900)

add_test(NAME mutants COMMAND caf-chaos mutants)
set_tests_properties(mutants PROPERTIES LABELS "chaos;full" TIMEOUT 900)

# Killed 75 ms after its start, while a slow disk held the note of what it had spent.
add_test(NAME killed_in_set_up COMMAND caf-chaos sim --replay 6022938)

# An edit that was carried out just before somebody else cancelled the order; a cancel that waited for a failing disk.
add_test(NAME edited_then_cancelled COMMAND caf-chaos sim --replay 7002602)
add_test(NAME cancelled_while_down COMMAND caf-chaos sim --replay 7002014)

# A spread that trades at zero.
add_test(NAME fill_at_zero COMMAND caf-chaos sim --replay 7003703)

# A cancel that a rollback lost, of an order that a proxy had kept from the exchange.
add_test(NAME cancel_rolled_back COMMAND caf-chaos sim --replay 30000426)
add_test(NAME refusal_rolled_back COMMAND caf-chaos sim --replay 30000497)

# A remembered address leads to one who has stolen the name of a node that is linked.
add_test(NAME impostor_dialed COMMAND caf-chaos members --replay 122584)

# Many lives, and one of a day: what the unit tests are too short for.
add_test(NAME lives COMMAND caf-chaos sim --seeds 2000 --shrink 100)
add_test(NAME long_life COMMAND caf-chaos sim --hours-virtual 24)
add_test(NAME lives_of_clusters COMMAND caf-chaos members --seeds 5000 --first 100000)
add_test(NAME lives_of_three COMMAND caf-chaos sim --nodes 3 --seeds 300 --shrink 0)
add_test(NAME lives_of_logs COMMAND caf-chaos consensus --seeds 10000)
add_test(NAME lives_of_pools COMMAND caf-chaos pools --seeds 3000)
add_test(NAME pool_mutants COMMAND caf-chaos pools --mutants)
add_test(NAME some_pools COMMAND caf-chaos pools --seeds 30) # with sanitizers, too
# Stuck actors, and lives that once broke a rule.
foreach(seed IN ITEMS 209 309 1294 1007836 1015285 1022557 1025498 2002043 2041330 2060436 4018868 7002313
    7994191 10000170 10002392 12000315 30000292)
  add_test(NAME pool_life_${seed} COMMAND caf-chaos pools --first ${seed} --seeds 1)
  set_tests_properties(pool_life_${seed} PROPERTIES LABELS chaos TIMEOUT 300)
endforeach()
set_tests_properties(some_pools PROPERTIES LABELS chaos TIMEOUT 600)
set_tests_properties(lives_of_pools pool_mutants lives lives_of_clusters lives_of_three lives_of_logs long_life
  PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
set_tests_properties(long_life PROPERTIES TIMEOUT 2400) # it has one process, beside sweeps that have one for each core
set_tests_properties(pool_mutants PROPERTIES TIMEOUT 3600) # some 6,000 runs
add_test(NAME some_etcd COMMAND caf-chaos etcd --seeds 20)
add_test(NAME etcd_claim_not_seen COMMAND caf-chaos etcd --first 661 --seeds 1)
add_test(NAME halted_before_its_entry COMMAND caf-chaos etcd --first 47 --seeds 1)
add_test(NAME push_while_catching_up COMMAND caf-chaos etcd --first 2005 --seeds 1)
add_test(NAME many_etcd COMMAND caf-chaos etcd)
add_test(NAME etcd_mutants COMMAND caf-chaos etcd --mutants)
set_tests_properties(some_etcd PROPERTIES LABELS chaos TIMEOUT 600)
set_tests_properties(many_etcd etcd_mutants PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
foreach(venue IN ITEMS deribit bybit okx binance)
  add_test(NAME some_${venue}_stops COMMAND caf-chaos stops --venue ${venue} --seeds 12)
  add_test(NAME many_${venue}_pools_with_stops COMMAND caf-chaos stops --venue ${venue} --first 13 --seeds 300)
  set_tests_properties(some_${venue}_stops PROPERTIES LABELS chaos TIMEOUT 600)
  set_tests_properties(many_${venue}_pools_with_stops PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
endforeach()
foreach(run IN ITEMS binance-232 binance-191 bybit-191 bybit-7338 okx-30 okx-87 binance-21360 binance-49 binance-120
    binance-252 okx-121)
  string(REPLACE "-" ";--first;" options ${run})
  add_test(NAME stop_run_${run} COMMAND caf-chaos stops --seeds 1 --venue ${options})
  set_tests_properties(stop_run_${run} PROPERTIES LABELS chaos TIMEOUT 600)
endforeach()
add_test(NAME delisting_at_each_node COMMAND caf-chaos accounts --first 7039 --seeds 1)
add_test(NAME replaced_owner_tells_no_fill COMMAND caf-chaos pools --venue bybit --first 960319 --seeds 1)
add_test(NAME late_cancel_all_needs_no_master COMMAND caf-chaos pools --venue bybit --first 4100007 --seeds 1)
add_test(NAME halt_ends_a_lost_stray COMMAND caf-chaos pools --venue okx --first 5100486 --seeds 1)
add_test(NAME relayed_cancels_do_not_pile_up COMMAND caf-chaos stops --venue bybit --first 149 --seeds 1)
add_test(NAME old_copy_tells_no_doubt COMMAND caf-chaos pools --venue bybit --first 696 --seeds 1)
add_test(NAME delisting_at_one_node COMMAND caf-chaos accounts --first 89 --seeds 1)
add_test(NAME push_keeps_the_pace_of_logins COMMAND caf-chaos pools --venue okx --first 5100421 --seeds 1)
set_tests_properties(delisting_at_each_node replaced_owner_tells_no_fill late_cancel_all_needs_no_master
                     delisting_at_one_node halt_ends_a_lost_stray relayed_cancels_do_not_pile_up
                     push_keeps_the_pace_of_logins old_copy_tells_no_doubt
  PROPERTIES LABELS chaos TIMEOUT 600)
# A checkpoint has more pieces than there are entries between two. Endless checkpoints would leave the far node behind.
add_test(NAME large_checkpoint_ends COMMAND caf-chaos stops --venue binance --replay 51 --shrink 0)
set_tests_properties(large_checkpoint_ends
  PROPERTIES LABELS chaos TIMEOUT 600 FAIL_REGULAR_EXPRESSION "node-2 has begun anew")
add_test(NAME stop_mutants COMMAND caf-chaos stops --mutants)
set_tests_properties(stop_mutants PROPERTIES LABELS "chaos;full" TIMEOUT 1200)

foreach(venue IN ITEMS deribit bybit okx binance)
  add_test(NAME some_${venue}_accounts COMMAND caf-chaos accounts --venue ${venue} --seeds 6)
  add_test(NAME many_${venue}_accounts COMMAND caf-chaos accounts --venue ${venue} --first 7 --seeds 200)
  add_test(NAME some_${venue}_protection COMMAND caf-chaos protection --venue ${venue} --seeds 4)
  add_test(NAME many_${venue}_protection COMMAND caf-chaos protection --venue ${venue} --first 5 --seeds 200)
  add_test(NAME some_${venue}_takeover COMMAND caf-chaos takeover --venue ${venue} --seeds 8)
  add_test(NAME many_${venue}_takeover COMMAND caf-chaos takeover --venue ${venue} --first 9 --seeds 200)
  add_test(NAME some_${venue}_succession COMMAND caf-chaos succession --venue ${venue} --seeds 12)
  add_test(NAME many_${venue}_succession COMMAND caf-chaos succession --venue ${venue} --first 13 --seeds 300)
  set_tests_properties(some_${venue}_accounts some_${venue}_protection some_${venue}_takeover some_${venue}_succession
                       PROPERTIES LABELS chaos TIMEOUT 600)
  set_tests_properties(many_${venue}_accounts many_${venue}_protection many_${venue}_takeover many_${venue}_succession
                       PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
endforeach()
# Queries that the rate limit put off: a wrong first reading, a trade by hand and a delisting were found minutes late.
foreach(seed IN ITEMS 33 68 164)
  add_test(NAME account_run_${seed} COMMAND caf-chaos accounts --first ${seed} --seeds 1)
  set_tests_properties(account_run_${seed} PROPERTIES LABELS chaos TIMEOUT 600)
endforeach()
add_test(NAME unsent_comparison_is_repeated COMMAND caf-chaos accounts --venue okx --first 174 --seeds 1)
set_tests_properties(unsent_comparison_is_repeated PROPERTIES LABELS chaos TIMEOUT 600)
add_test(NAME account_mutants COMMAND caf-chaos accounts --mutants)
# A restored backup, and disks that were all put back.
add_test(NAME some_restores COMMAND caf-chaos protection --first 5 --seeds 6)
foreach(seed IN ITEMS 12431035 12431105)
  add_test(NAME lost_exit_grows_no_further_${seed} COMMAND caf-chaos pools --first ${seed} --seeds 1)
  set_tests_properties(lost_exit_grows_no_further_${seed} PROPERTIES LABELS chaos TIMEOUT 600)
endforeach()
add_test(NAME key_closes_during_sweep COMMAND caf-chaos protection --venue binance --first 9164 --seeds 1)
set_tests_properties(some_restores key_closes_during_sweep PROPERTIES LABELS chaos TIMEOUT 600)
add_test(NAME idle_connection_searches_after_a_copy COMMAND caf-chaos protection --first 105 --seeds 1)
add_test(NAME stop_in_doubt_outlasts_refusals COMMAND caf-chaos protection --venue bybit --first 23 --seeds 1)
set_tests_properties(idle_connection_searches_after_a_copy stop_in_doubt_outlasts_refusals
  PROPERTIES LABELS chaos TIMEOUT 600)
add_test(NAME protection_mutants COMMAND caf-chaos protection --mutants)
add_test(NAME takeover_mutants COMMAND caf-chaos takeover --mutants)
add_test(NAME succession_mutants COMMAND caf-chaos succession --mutants)
set_tests_properties(account_mutants protection_mutants takeover_mutants succession_mutants
  PROPERTIES LABELS "chaos;full" TIMEOUT 1200)

add_test(NAME some_hedges COMMAND caf-chaos hedges --seeds 12)
add_test(NAME hedge_limit_beside_key_limit COMMAND caf-chaos hedges --first 293 --seeds 1)
add_test(NAME hedge_resumed_after_limits COMMAND caf-chaos hedges --first 908 --seeds 1)
add_test(NAME hedge_resumed_after_majority COMMAND caf-chaos hedges --first 365 --seeds 1)
add_test(NAME many_hedges COMMAND caf-chaos hedges --seeds 1000)
add_test(NAME hedge_mutants COMMAND caf-chaos hedges --mutants)
set_tests_properties(some_hedges hedge_limit_beside_key_limit PROPERTIES LABELS chaos TIMEOUT 600)
set_tests_properties(many_hedges hedge_mutants PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
# Every run from seed 30,000,000 has proxies.
add_test(NAME some_proxies COMMAND caf-chaos sim --first 30000100 --seeds 30 --shrink 0)
add_test(NAME some_pools_with_proxies COMMAND caf-chaos pools --first 30000020 --seeds 10)
add_test(NAME many_proxies COMMAND caf-chaos sim --first 30000000 --seeds 500 --shrink 0)
add_test(NAME many_pools_with_proxies COMMAND caf-chaos pools --first 30000000 --seeds 300)
set_tests_properties(some_proxies some_pools_with_proxies PROPERTIES LABELS chaos TIMEOUT 600)
set_tests_properties(many_proxies many_pools_with_proxies PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
# From seed 12,000,000 the home of a direct pool is lost with records that the log lacks.
foreach(venue IN ITEMS deribit bybit okx binance)
  add_test(NAME some_${venue}_direct_pools COMMAND caf-chaos pools --venue ${venue} --first 12000000 --seeds 8)
  add_test(NAME many_${venue}_direct_pools COMMAND caf-chaos pools --venue ${venue} --first 12000008 --seeds 250)
  add_test(NAME some_${venue}_aimed_pools COMMAND caf-chaos pools --venue ${venue} --first 14000000 --seeds 9)
  set_tests_properties(some_${venue}_direct_pools some_${venue}_aimed_pools PROPERTIES LABELS chaos TIMEOUT 600)
  set_tests_properties(many_${venue}_direct_pools PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
endforeach()
add_test(NAME some_swept_families COMMAND caf-chaos pools --first 14400000 --seeds 4)
add_test(NAME some_reconnecting_pools COMMAND caf-chaos pools --first 14500000 --seeds 8)
set_tests_properties(some_swept_families some_reconnecting_pools PROPERTIES LABELS chaos TIMEOUT 600)
# From seed 15,000,000 one fault meets a halt at the worst moment.
foreach(venue IN ITEMS deribit bybit okx binance)
  add_test(NAME some_${venue}_halts_in_pools COMMAND caf-chaos pools --venue ${venue} --first 15000000 --seeds 8)
  set_tests_properties(some_${venue}_halts_in_pools PROPERTIES LABELS chaos TIMEOUT 600)
endforeach()
# From seed 8,000,000 nodes keep spares.
add_test(NAME some_spares COMMAND caf-chaos pools --first 8000000 --seeds 20)
add_test(NAME many_spares COMMAND caf-chaos pools --first 8000020 --seeds 300)
set_tests_properties(some_spares PROPERTIES LABELS chaos TIMEOUT 600)
set_tests_properties(many_spares PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
add_test(NAME some_bybit_lives COMMAND caf-chaos sim --venue bybit --seeds 200 --shrink 0)
add_test(NAME some_bybit_pools COMMAND caf-chaos pools --venue bybit --seeds 100)
add_test(NAME bybit_lives COMMAND caf-chaos sim --venue bybit --first 201 --seeds 1000 --shrink 0)
add_test(NAME bybit_pools COMMAND caf-chaos pools --venue bybit --first 101 --seeds 1000)
add_test(NAME bybit_lives_of_three COMMAND caf-chaos sim --venue bybit --nodes 3 --seeds 60 --shrink 0)
add_test(NAME bybit_proxies COMMAND caf-chaos sim --venue bybit --first 30000000 --seeds 60 --shrink 0)
set_tests_properties(some_bybit_lives some_bybit_pools PROPERTIES LABELS chaos TIMEOUT 600)
set_tests_properties(bybit_lives bybit_pools bybit_lives_of_three bybit_proxies
  PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
foreach(venue IN ITEMS okx binance)
  add_test(NAME some_${venue}_lives COMMAND caf-chaos sim --venue ${venue} --seeds 60 --shrink 0)
  add_test(NAME some_${venue}_pools COMMAND caf-chaos pools --venue ${venue} --seeds 30)
  add_test(NAME ${venue}_lives COMMAND caf-chaos sim --venue ${venue} --first 61 --seeds 1000 --shrink 0)
  add_test(NAME ${venue}_pools COMMAND caf-chaos pools --venue ${venue} --first 31 --seeds 1000)
  add_test(NAME ${venue}_lives_of_three COMMAND caf-chaos sim --venue ${venue} --nodes 3 --seeds 60 --shrink 0)
  add_test(NAME ${venue}_proxies COMMAND caf-chaos sim --venue ${venue} --first 30000000 --seeds 60 --shrink 0)
  set_tests_properties(some_${venue}_lives some_${venue}_pools PROPERTIES LABELS chaos TIMEOUT 600)
  set_tests_properties(${venue}_lives ${venue}_pools ${venue}_lives_of_three ${venue}_proxies
    PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
endforeach()
# Runs that once broke a rule.
foreach(seed IN ITEMS 842 1227 2789 3546 3834 5150 5195 5502 7716)
  add_test(NAME bybit_life_${seed} COMMAND caf-chaos sim --venue bybit --replay ${seed})
endforeach()
foreach(run IN ITEMS okx-998 okx-1107 okx-1131 okx-1209 okx-4995 okx-5011 binance-1937 binance-4099 binance-8686
    deribit-7009914 okx-7000446 okx-7001499 okx-7003716 okx-7004251 binance-7003284 binance-7004233 binance-7005711
    binance-7006759 binance-7007479 binance-7101207 binance-7105693 binance-7105976 binance-7107241 binance-7107264
    binance-5200100 binance-5201185 bybit-5201539 bybit-5201676 bybit-5301560 binance-5301484
    bybit-6101228 bybit-6101420 okx-6100644 binance-30000031 binance-30000127 binance-30000140
    deribit-7968989 okx-7970292 binance-7970259 binance-6300884 binance-6500021 binance-6500451 binance-6700815
    okx-7969310 bybit-6800288 bybit-7900209 okx-6801368 okx-6801482 binance-6801657
    binance-7400531 binance-7500815 binance-7400263 binance-7400554 binance-7401994 binance-7400126
    okx-7400842 okx-7401969 binance-7500191 binance-7700092 binance-7900858 binance-7901548 okx-7901594
    binance-7401598 bybit-7400605 okx-7400760 okx-7500517 deribit-30000320 okx-30000333
    binance-7401797 binance-7108236 okx-5200070 okx-5200091 okx-5200244 okx-5200504 okx-5201900
    okx-7401994 okx-7401760 binance-7400184 bybit-7400507 deribit-7501504
    binance-7950140 binance-7951469 binance-7951941 bybit-7950773 bybit-7961786 bybit-7961933
    binance-30000053 binance-7962519 binance-7963849 okx-7963741 binance-7964139)
  string(REPLACE "-" ";--replay;" words ${run})
  add_test(NAME life_${run} COMMAND caf-chaos sim --venue ${words})
endforeach()
add_test(NAME life_of_three_okx-52 COMMAND caf-chaos sim --venue okx --nodes 3 --replay 52)
foreach(seed IN ITEMS 2431 7008630 7104207 7105260 7108524)
  add_test(NAME okx_pool_life_${seed} COMMAND caf-chaos pools --venue okx --first ${seed} --seeds 1)
endforeach()
foreach(seed IN ITEMS 1371 7005691 7009485)
  add_test(NAME binance_pool_life_${seed} COMMAND caf-chaos pools --venue binance --first ${seed} --seeds 1)
endforeach()
foreach(seed IN ITEMS 32 79)
  add_test(NAME bybit_pool_life_${seed} COMMAND caf-chaos pools --venue bybit --first ${seed} --seeds 1)
endforeach()
foreach(run IN ITEMS deribit-5200156 bybit-5200341 bybit-5300655 bybit-5300660 binance-5200568 binance-5300142
    binance-30000003 bybit-5300524 binance-6100703 binance-6101007 okx-6100259 okx-6100707
    okx-6100835 binance-6300585 deribit-574 okx-437
    deribit-63 deribit-6600360 deribit-6600595 deribit-6500392 deribit-6500543
    bybit-7500103 bybit-7500969 bybit-7900734 deribit-7900268 deribit-7900450
    deribit-7900671 deribit-7900734 bybit-7901094 deribit-7901881
    bybit-6500179 bybit-6500239 binance-6500468 okx-6700233 okx-6701707
    deribit-6701951 okx-6700332 binance-6600684 binance-10000337
    binance-7500196 binance-30000023 binance-30000063 binance-30000091 binance-30000137 binance-30000164
    okx-7400159 okx-7400229 binance-7400276 binance-7400287 binance-7500307 binance-7500661
    binance-7500843 okx-7500066 okx-7500671 binance-10000011 okx-7900332 binance-7900734
    okx-7900524 okx-7900734 binance-7901420 binance-7901816 okx-7901655 binance-7960428 binance-7960617
    binance-216 deribit-7961878 binance-7963884 binance-7967427 bybit-7962026 okx-7962390
    binance-7964243 binance-7964711 binance-7965730 bybit-7964879 okx-7964387
    bybit-12000035 deribit-12000198 deribit-12000466 okx-12001039 bybit-12001060 bybit-7966359 binance-7966359
    deribit-30000094 okx-30000071 binance-6800102 binance-6901036 binance-7200982 binance-7300901 okx-792 bybit-604
    okx-12300081)
  string(REPLACE "-" ";--replay;" words ${run})
  add_test(NAME pool_run_${run} COMMAND caf-chaos pools --venue ${words})
endforeach()
foreach(placement IN ITEMS metro spread)
  add_test(NAME master_${placement}
    COMMAND caf-chaos run "${PROJECT_SOURCE_DIR}/conf/chaos/master-${placement}.yaml" --world simulation)
  set_tests_properties(master_${placement} PROPERTIES LABELS "chaos;full" TIMEOUT 300)
endforeach()
add_subdirectory(remote)

# Sweeps spend a fifth of their time in malloc. long_life is left out: it asks glibc how large the heap is.
find_library(CAFNODE_TCMALLOC NAMES libtcmalloc_minimal.so.4)
if(CAFNODE_TCMALLOC AND NOT CAFNODE_SANITIZE)
  get_property(sweeps DIRECTORY PROPERTY TESTS)
  list(FILTER sweeps INCLUDE REGEX "lives|mutants$|^many_|^some_|_pools$|_proxies$")
  set_tests_properties(${sweeps} PROPERTIES ENVIRONMENT_MODIFICATION "LD_PRELOAD=set:${CAFNODE_TCMALLOC}")
endif()

# Orders by REST, and orders that take no more edits.
foreach(venue IN ITEMS bybit okx binance)
  add_test(NAME some_${venue}_rare_pools COMMAND caf-chaos pools --venue ${venue} --first 7970000 --seeds 10)
  add_test(NAME ${venue}_rare_pools COMMAND caf-chaos pools --venue ${venue} --first 7970010 --seeds 200)
  set_tests_properties(some_${venue}_rare_pools PROPERTIES LABELS chaos TIMEOUT 600)
  set_tests_properties(${venue}_rare_pools PROPERTIES LABELS "chaos;full" TIMEOUT 1200)
endforeach()
add_test(NAME relayed_exit_refused_again COMMAND caf-chaos pools --venue bybit --first 7970039 --seeds 1)
add_test(NAME cancel_passes_a_frozen_gate COMMAND caf-chaos pools --venue bybit --first 6101887 --seeds 1)
add_test(NAME run_ends_with_a_message_on_its_way COMMAND caf-chaos pools --venue bybit --first 6101862 --seeds 1)
set_tests_properties(relayed_exit_refused_again cancel_passes_a_frozen_gate run_ends_with_a_message_on_its_way
  PROPERTIES LABELS chaos TIMEOUT 300)
set_tests_properties(run_ends_with_a_message_on_its_way
  PROPERTIES ENVIRONMENT MALLOC_PERTURB_=165) # it spoils freed memory

file(GLOB recordings CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tests/frames/recordings/*.jsonl")
foreach(recording IN LISTS recordings)
  get_filename_component(name "${recording}" NAME_WE)
  add_test(NAME replay_${name} COMMAND caf-chaos replay "${recording}")
  set_tests_properties(replay_${name} PROPERTIES LABELS chaos TIMEOUT 60)
endforeach()

# The unit tests simulate membership, consensus and market data.
cafnode_core(some_okx_lives some_pools some_deribit_direct_pools some_binance_halts_in_pools some_bybit_stops
  some_etcd some_hedges some_proxies)
