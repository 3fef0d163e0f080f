find_library(LIBRAFT raft)
if(LIBRAFT)
  set(differential libraft_test.cpp)
endif()
cafnode_test(consensus_tests
  SOURCES election_recipes_test.cpp group_test.cpp hand_group.cpp lease_recipes_test.cpp log_recipes_test.cpp
          lag_test.cpp restored_log_test.cpp snapshot_recipes_test.cpp value_table_test.cpp ${differential}
  DEPS cafnode::chaos_group
  LABELS unit)

if(LIBRAFT)
  include(CheckLibraryExists)
  check_library_exists(raft raft_fixture_initialize "" LIBRAFT_IS_OLD)
  add_library(libraft_group STATIC libraft_group.c)
  target_include_directories(libraft_group PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_definitions(libraft_group PRIVATE LIBRAFT_INIT=raft_fixture_init$<$<BOOL:${LIBRAFT_IS_OLD}>:ialize>)
  target_link_libraries(simulation_tests PRIVATE libraft_group ${LIBRAFT})
else()
  cafnode_skipped(unit "there is no libraft-dev, which scripts/setup.sh --ci installs" consensus_beside_libraft)
endif()
