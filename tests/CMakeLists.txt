if(NOT CAFNODE_TESTS)
  if(CAFNODE_FUZZ)
    add_subdirectory(fuzz)
  endif()
  return()
endif()

add_compile_options($<$<CONFIG:Release>:-O1>) # they run for less time than more would take to compile

add_library(cafnode_test_main STATIC support/doctest_main.cpp support/source_tree.cpp)
target_link_libraries(cafnode_test_main PUBLIC doctest::doctest)
target_include_directories(cafnode_test_main PRIVATE "${PROJECT_SOURCE_DIR}")
target_compile_definitions(cafnode_test_main PRIVATE CAFNODE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# Adds tests of the current folder to a plain scripts/test.sh, which runs those labelled unit anyway.
function(cafnode_core)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS core)
endfunction()

# In the place of tests that this machine cannot build or start, so that a run says what is missing.
function(cafnode_skipped labels reason)
  foreach(name IN LISTS ARGN)
    add_test(NAME ${name} COMMAND "${CMAKE_COMMAND}" -E echo "skipped: ${reason}")
    set_tests_properties(${name} PROPERTIES LABELS "${labels}" SKIP_REGULAR_EXPRESSION "skipped")
  endforeach()
endfunction()

include(programs.cmake)

# The folders mirror the source tree.
foreach(folder IN ITEMS
    runtime/base runtime/exact_json runtime/terminal runtime/observe runtime/store conf actors/venues actors/orders
    runtime/process runtime/virtual supervisors runtime/faults runtime/identity runtime/cluster runtime/net runtime/host
    actors/session
    runtime/consensus actors/egress actors/risk actors/pool migrate trading history control control/config
    control/rollout apps sim chaos bench e2e package
    compat gateway api)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
include(core.cmake)

cafnode_check(tree.steps ${Python3_EXECUTABLE} scripts/steps_test.py)
if(CAFNODE_INSTALL AND CMAKE_GENERATOR STREQUAL "Ninja")
  cafnode_check(tree.targets ${Python3_EXECUTABLE} scripts/checks/targets.py "${PROJECT_BINARY_DIR}")
endif()
if(NOT CAFNODE_CLANG_FORMAT)
  cafnode_skipped(tree "there is no clang-format-14, which scripts/setup.sh --ci installs" tree.format)
endif()
