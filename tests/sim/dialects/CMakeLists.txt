# The tests of a dialect, and sim_VENUE_frames: its encoders against the frames in $CAFNODE_FRAMES/VENUE, skipped
# without that folder.
function(cafnode_dialect_test venue)
  cafnode_test(sim_${venue}_tests SOURCES ${ARGN} ../dialect_bench.cpp DEPS cafnode::sim_${venue} LABELS unit)
  add_test(NAME sim_${venue}_frames
    COMMAND sh -c [[test -d "$CAFNODE_FRAMES/$0" && exec "$@" --no-skip -ts=frames
                    echo "CAFNODE_FRAMES names no folder with recorded frames of $0" && exit 77]]
            ${venue} ${sim_${venue}_tests_command})
  set_tests_properties(sim_${venue}_frames PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
endfunction()

add_subdirectory(binance)
add_subdirectory(bybit)
add_subdirectory(deribit)
add_subdirectory(okx)
