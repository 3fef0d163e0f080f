add_library(sim_dialect_bench STATIC dialect_bench.cpp)
target_include_directories(sim_dialect_bench PUBLIC "${PROJECT_SOURCE_DIR}")
target_link_libraries(sim_dialect_bench PUBLIC cafnode::sim_virtual doctest::doctest PRIVATE cafnode_warnings)

# The tests of a dialect, and sim_VENUE_frames: its encoders against the frames in $CAFNODE_FRAMES/VENUE, skipped
# without that folder.
function(cafnode_dialect_test venue)
  cafnode_test(sim_${venue}_tests SOURCES ${ARGN} DEPS cafnode::sim_${venue} sim_dialect_bench LABELS unit)
  add_test(NAME sim_${venue}_frames
    COMMAND sh -c [[test -d "$CAFNODE_FRAMES/$1" && exec "$0" --no-skip -ts=frames
                    echo "CAFNODE_FRAMES names no folder with recorded frames of $1" && exit 77]]
            $<TARGET_FILE:sim_${venue}_tests> ${venue})
  set_tests_properties(sim_${venue}_frames PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
endfunction()

add_subdirectory(binance)
add_subdirectory(bybit)
add_subdirectory(deribit)
add_subdirectory(okx)
