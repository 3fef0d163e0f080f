cafnode_test(venues_tests
  SOURCES
    deribit_auth_test.cpp deribit_bad_input_test.cpp deribit_change_drawn_test.cpp deribit_change_test.cpp
    deribit_deaf_test.cpp deribit_frames_test.cpp
    deribit_handshake_test.cpp deribit_instruments_test.cpp deribit_mutation_test.cpp deribit_orders_test.cpp
    deribit_account_test.cpp deribit_rig.cpp frame_files.cpp
    deribit_subscription_test.cpp deribit_tables_test.cpp deribit_tomorrow_test.cpp deribit_upkeep_test.cpp
  DEPS cafnode::venues LABELS unit)

# The same tests once more over the frames in $CAFNODE_FRAMES; skipped without that variable.
set_tests_properties(venues_tests PROPERTIES ENVIRONMENT_MODIFICATION "CAFNODE_FRAMES=unset:")
add_test(NAME venues_other_frames
  COMMAND sh -c [[test -n "$CAFNODE_FRAMES" && exec "$0" --no-intro=true || echo "CAFNODE_FRAMES is not set"]]
          $<TARGET_FILE:venues_tests>)
set_tests_properties(venues_other_frames PROPERTIES LABELS unit TIMEOUT 480
  SKIP_REGULAR_EXPRESSION "CAFNODE_FRAMES is not set")
