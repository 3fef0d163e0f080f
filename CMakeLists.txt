cmake_minimum_required(VERSION 4.4)
project(cafnode VERSION 0.4.0 LANGUAGES C CXX DESCRIPTION "Supervised exchange connections on distributed actors")

include(cmake/options.cmake)
include(cmake/toolchain.cmake)
include(cmake/warnings.cmake)
include(cmake/sanitizers.cmake)
include(cmake/dependencies.cmake)
include(cmake/package.cmake)
include(cmake/optimization.cmake)
include(cmake/precompiled.cmake)
include(cmake/unity.cmake)
include(cmake/module.cmake)
include(cmake/checks.cmake)

# Floors, lowest first: a folder may use those above it in this list, never those below.
set(cafnode_folders
  runtime/base
  clients/cpp
  runtime/exact_json
  runtime/terminal runtime/observe runtime/store conf control/config actors/venues actors/orders actors/risk
  runtime/process runtime/virtual supervisors
  runtime/faults
  runtime/identity
  runtime/net
  runtime/host
  runtime/consensus runtime/cluster
  actors/egress actors/session actors/pool migrate trading history
  control gateway web
  apps sim chaos bench
  tests)
if(CAFNODE_CLIENT_ONLY)
  set(cafnode_folders runtime/base clients/cpp)
elseif(CAFNODE_LIBRARY_ONLY)
  set(cafnode_folders runtime/base runtime/process runtime/virtual supervisors)
else()
  include(cmake/api_tables.cmake)
  include(cmake/libraries.cmake)
endif()
foreach(folder IN LISTS cafnode_folders)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()

cafnode_add_joined_libraries()
foreach(program IN ITEMS caf-node caf-chaos caf-bench simulation_tests)
  cafnode_link_first(${program} base process gateway core actors venues net hosting replication store)
endforeach()
cafnode_link_first(exchange-sim exchange exchange_server)
cafnode_sort_into_batches()
cafnode_install_package()
