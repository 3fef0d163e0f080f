cafnode_test(venues_tests
  SOURCES
    deribit_auth_test.cpp deribit_bad_input_test.cpp deribit_change_drawn_test.cpp deribit_change_test.cpp
    error_lists_test.cpp booking_words_test.cpp deribit_deaf_test.cpp deribit_frames_test.cpp
    deribit_handshake_test.cpp deribit_instruments_test.cpp deribit_mutation_test.cpp deribit_orders_test.cpp
    deribit_account_test.cpp deribit_rig.cpp frame_files.cpp wire_test.cpp json_index_test.cpp
    deribit_subscription_test.cpp deribit_tables_test.cpp deribit_tomorrow_test.cpp deribit_upkeep_test.cpp
  DEPS cafnode::venues LABELS unit)

cafnode_test(venue_stops_tests
  SOURCES
    account_figures_test.cpp binance_stops_test.cpp bybit_stops_test.cpp data_query_test.cpp deribit_stops_test.cpp
    okx_stops_test.cpp deribit_rig.cpp frame_files.cpp
  DEPS cafnode::venues LABELS unit)

cafnode_test(bybit_tests POINTS
  SOURCES
    bybit_frames_test.cpp bybit_market_test.cpp bybit_orders_test.cpp bybit_queries_test.cpp bybit_setup_test.cpp
    seed_damage_test.cpp mutant_switch.cpp rest_parts_test.cpp ../../fuzz/bybit_fuzz.cpp
  DEPS cafnode::venues LABELS unit)
target_compile_definitions(bybit_tests PRIVATE CAFNODE_FUZZ_TARGET="bybit_fuzz")

foreach(mutant IN ITEMS dcp_is_user duplicate_is_refusal first_page_only fresh_window unknown_is_refusal)
  add_test(NAME bybit_mutant_${mutant} COMMAND bybit_tests --source-file-exclude=*damage*)
  set_tests_properties(bybit_mutant_${mutant} PROPERTIES LABELS unit TIMEOUT 120
    ENVIRONMENT CAFNODE_TEST_MUTANT=bybit_${mutant} PASS_REGULAR_EXPRESSION "Status: FAILURE")
endforeach()

cafnode_test(binance_tests POINTS
  SOURCES
    binance_countdown_test.cpp binance_frames_test.cpp binance_market_test.cpp binance_orders_test.cpp
    binance_queries_test.cpp binance_setup_test.cpp binance_signature_test.cpp seed_damage_test.cpp mutant_switch.cpp
    ../../fuzz/binance_fuzz.cpp
  DEPS cafnode::venues LABELS unit)
target_compile_definitions(binance_tests PRIVATE CAFNODE_FUZZ_TARGET="binance_fuzz")

foreach(mutant IN ITEMS fresh_window key_deleted order_before_timer polls_whole_account timer_without_permit
    unknown_is_refusal)
  add_test(NAME binance_mutant_${mutant} COMMAND binance_tests --source-file-exclude=*damage*)
  set_tests_properties(binance_mutant_${mutant} PROPERTIES LABELS unit TIMEOUT 120
    ENVIRONMENT CAFNODE_TEST_MUTANT=binance_${mutant} PASS_REGULAR_EXPRESSION "Status: FAILURE")
endforeach()

cafnode_test(okx_tests POINTS
  SOURCES
    okx_frames_test.cpp okx_market_test.cpp okx_orders_test.cpp okx_queries_test.cpp okx_setup_test.cpp
    okx_timer_test.cpp seed_damage_test.cpp mutant_switch.cpp ../../fuzz/okx_fuzz.cpp
  DEPS cafnode::venues LABELS unit)
target_compile_definitions(okx_tests PRIVATE CAFNODE_FUZZ_TARGET="okx_fuzz")

foreach(mutant IN ITEMS unknown_is_refusal timer_is_user no_exp_time order_before_timer timer_without_permit
    untagged_timer scode_ignored repeat_is_news)
  add_test(NAME okx_mutant_${mutant} COMMAND okx_tests --source-file-exclude=*damage*)
  set_tests_properties(okx_mutant_${mutant} PROPERTIES LABELS unit TIMEOUT 120
    ENVIRONMENT CAFNODE_TEST_MUTANT=okx_${mutant} PASS_REGULAR_EXPRESSION "Status: FAILURE")
endforeach()

# The same tests once more over the frames in $CAFNODE_FRAMES; skipped without that variable.
set_tests_properties(venues_tests PROPERTIES ENVIRONMENT_MODIFICATION "CAFNODE_FRAMES=unset:")
add_test(NAME venues_other_frames
  COMMAND sh -c [[test -n "$CAFNODE_FRAMES" && exec "$0" "$@" || echo "CAFNODE_FRAMES is not set"]]
          ${venues_tests_command})
set_tests_properties(venues_other_frames PROPERTIES LABELS unit TIMEOUT 480
  SKIP_REGULAR_EXPRESSION "CAFNODE_FRAMES is not set")
