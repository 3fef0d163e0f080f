cafnode_test(sim_bybit_tests
  SOURCES bybit_bench.cpp frames_test.cpp orders_test.cpp rest_test.cpp sockets_test.cpp
  DEPS cafnode::sim_bybit cafnode::sim_virtual LABELS unit)

# The encoders against the frames in $CAFNODE_FRAMES/bybit; skipped without that folder.
add_test(NAME sim_bybit_frames
  COMMAND sh -c [[test -d "$CAFNODE_FRAMES/bybit" && exec "$0" --no-skip -ts=frames || exit 77]]
          $<TARGET_FILE:sim_bybit_tests>)
set_tests_properties(sim_bybit_frames PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
