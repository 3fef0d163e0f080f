# The headers that a target sees precompiled, as if they were included first.
#
# The sets of headers: std (the standard library and fmt), net (Asio and Boost.JSON), caf, and node (caf, and our own
# headers that nearly all code around connections reads). A file still includes what it uses: the linters and the
# fuzzers' build (clang) have none of this.
option(CAFNODE_PRECOMPILE "Compile the most common headers once (GCC only)" ${PROJECT_IS_TOP_LEVEL})

set(cafnode_precompiled_std
  <algorithm> <array> <atomic> <chrono> <condition_variable> <cstdint> <deque> <filesystem> <fstream> <functional>
  <future> <map> <memory> <mutex> <optional> <set> <span> <sstream> <string> <string_view> <thread> <unordered_map>
  <utility> <variant> <vector> <fmt/format.h>)
set(cafnode_precompiled_caf
  ${cafnode_precompiled_std} <caf/actor.hpp> <caf/actor_cast.hpp> <caf/actor_config.hpp> <caf/actor_system.hpp>
  <caf/actor_system_config.hpp> <caf/behavior.hpp> <caf/event_based_actor.hpp> <caf/make_actor.hpp>
  <caf/make_message.hpp> <caf/message_handler.hpp> <caf/response_promise.hpp> <caf/scoped_actor.hpp>)
set(cafnode_precompiled_net
  ${cafnode_precompiled_std} <boost/asio/io_context.hpp> <boost/asio/ip/tcp.hpp> <boost/asio/post.hpp>
  <boost/asio/steady_timer.hpp> <boost/asio/write.hpp> <boost/beast/core/flat_buffer.hpp> <boost/json.hpp>)
set(cafnode_precompiled_node
  ${cafnode_precompiled_caf} <actors/pool/pool_board.hpp> <actors/pool/state/pool_state.hpp>
  <actors/risk/risk_board.hpp> <actors/session/depot.hpp> <actors/session/messages.hpp>
  <actors/session/session_context.hpp> <runtime/cluster/master/cluster_log.hpp> <runtime/process/process_base.hpp>)
set(cafnode_precompiled_libraries_std fmt::fmt)
set(cafnode_precompiled_libraries_caf fmt::fmt CAF::core)
set(cafnode_precompiled_libraries_net fmt::fmt Boost::headers Boost::json)
set(cafnode_precompiled_libraries_node fmt::fmt CAF::core)

# The target that compiles one set at one level.
function(cafnode_add_precompiled target set level)
  set(headers ${cafnode_precompiled_${set}})
  set(libraries ${cafnode_precompiled_libraries_${set}})
  if(level STREQUAL "test")
    list(APPEND headers <doctest/doctest.h>)
    list(APPEND libraries doctest::doctest)
  endif()
  file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/precompiled.cpp" CONTENT "// A target needs a source.\n")
  # Nobody links its object, and compiling it would instantiate the headers' templates.
  set_source_files_properties("${CMAKE_BINARY_DIR}/precompiled.cpp" PROPERTIES COMPILE_OPTIONS -E)
  add_library(${target} OBJECT EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/precompiled.cpp")
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${target} PRIVATE cafnode_warnings ${libraries}) # -Wpedantic defines other macros
  foreach(library IN LISTS libraries)
    target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:${library},INTERFACE_COMPILE_DEFINITIONS>)
  endforeach()
  target_compile_options(${target} PRIVATE ${cafnode_options_${level}} -fpch-preprocess) # the last is for ccache
  target_precompile_headers(${target} PRIVATE ${headers})
  if(CAFNODE_CCACHE)
    set_property(TARGET ${target} PROPERTY CXX_COMPILER_LAUNCHER
      "${PROJECT_SOURCE_DIR}/cmake/precompile.sh" ${CMAKE_CXX_COMPILER_LAUNCHER})
  endif()
endfunction()

# Sets how the sources of a target are compiled. The level is hot, cold or test; an empty set is std.
function(cafnode_compile target level set)
  if(NOT set)
    set(set std)
  endif()
  if(level STREQUAL "cold" AND NOT cafnode_has_cold_code)
    set(level hot)
  endif()
  # Taken over rather than linked: a static library hands on what it links.
  target_compile_options(${target} PRIVATE
    $<TARGET_PROPERTY:cafnode_warnings,INTERFACE_COMPILE_OPTIONS> ${cafnode_options_${level}})
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  cafnode_unite(${target} ${cafnode_precompiled_${set}})
  if(NOT CAFNODE_PRECOMPILE OR CAFNODE_CLIENT_ONLY OR NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    return()
  endif()
  cafnode_narrow_sanitizers(${target})
  set(precompiled cafnode_precompiled_${set}_${level})
  if(NOT TARGET ${precompiled})
    cafnode_add_precompiled(${precompiled} ${set} ${level})
  endif()
  target_compile_options(${target} PRIVATE -fpch-preprocess)
  # GCC refuses headers that were compiled with other macros than a file is.
  target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:${precompiled},COMPILE_DEFINITIONS>)
  target_precompile_headers(${target} REUSE_FROM ${precompiled})
endfunction()
