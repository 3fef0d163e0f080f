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

# The folders mirror the source tree.
foreach(folder IN ITEMS
    runtime/base runtime/terminal runtime/observe runtime/store conf actors/venues actors/orders runtime/process
    runtime/virtual supervisors runtime/faults runtime/identity runtime/cluster runtime/net runtime/host actors/session
    runtime/consensus actors/egress actors/risk actors/pool trading control control/config control/rollout
    apps sim chaos bench e2e package
    compat gateway api)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
