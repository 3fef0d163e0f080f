# Heartbeats: who falls silent. Knows no actors.
set(sources beat.cpp beat_port.cpp beat_seal.cpp beat_table.cpp beat_thread.cpp introducer.cpp punctuality.cpp
            silence.cpp urgent_thread.cpp beat_dispatcher.cpp)
set_source_files_properties(beat_seal.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # it says how OpenSSL is included
cafnode_module(beats
  HEADERS alarm_tally.hpp beat.hpp beat_figures.hpp beat_port.hpp beat_role.hpp beat_seal.hpp beat_table.hpp
          beat_thread.hpp detector.hpp introducer.hpp master_sight.hpp punctuality.hpp silence.hpp urgent_mutex.hpp
          urgent_thread.hpp beat_bell.hpp master_watch.hpp beat_dispatcher.hpp spsc_ring.hpp triple_buffer.hpp
          loss_watch.hpp
  SOURCES ${sources}
  APART beat_seal.cpp
  DEPS cafnode::base Threads::Threads
  PRIVATE_DEPS OpenSSL::Crypto)

# The same for other languages: libcafnode_heartbeat.so, which shows nothing but what its header has.
add_library(cafnode_heartbeat SHARED ${sources} c_api.cpp master_watch.cpp
                                     "${PROJECT_SOURCE_DIR}/runtime/base/invariant.cpp")
target_include_directories(cafnode_heartbeat PUBLIC "${PROJECT_SOURCE_DIR}/include" PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(cafnode_heartbeat PRIVATE cafnode_warnings OpenSSL::Crypto Threads::Threads)
set_target_properties(cafnode_heartbeat PROPERTIES VERSION ${PROJECT_VERSION} SOVERSION 0 CXX_VISIBILITY_PRESET hidden
  VISIBILITY_INLINES_HIDDEN ON LIBRARY_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/lib")
cafnode_unite(cafnode_heartbeat)
if(CAFNODE_INSTALL)
  install(TARGETS cafnode_heartbeat LIBRARY DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT heartbeat)
  install(FILES "${PROJECT_SOURCE_DIR}/include/cafnode/heartbeat.h" DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/cafnode"
          COMPONENT heartbeat)
endif()
