# The simulation's strategies use the client's table of orders, and need none of its sockets.
cafnode_module(client_orders PRECOMPILED net
  SOURCES decode.cpp order_merger.cpp order_table.cpp records.cpp
  DEPS cafnode::base Boost::json)

cafnode_module(client INSTALL client PRECOMPILED net
  HEADERS client.hpp error.hpp options.hpp records.hpp requests.hpp task.hpp
          address.hpp connection.hpp decode.hpp inbox.hpp lease_renewer.hpp login.hpp market_buffer.hpp node_list.hpp
          order_calls.hpp order_merger.hpp order_table.hpp params.hpp position_table.hpp recent_map.hpp
          record_fields.hpp request_tries.hpp session.hpp standby.hpp wakeup.hpp web_socket.hpp key_hold.hpp
  SOURCES address.cpp client.cpp connection.cpp inbox.cpp lease_renewer.cpp login.cpp market_buffer.cpp
          node_list.cpp options.cpp order_calls.cpp params.cpp position_table.cpp
          request_tries.cpp session.cpp standby.cpp wakeup.cpp web_socket.cpp $<TARGET_OBJECTS:cafnode_client_orders>
  # Beast takes most of the time.
  APART web_socket.cpp
  DEPS $<BUILD_INTERFACE:cafnode::base> Boost::json Threads::Threads
  PRIVATE_DEPS OpenSSL::SSL)
# g++ pairs the new and the delete of Asio's coroutine frames wrongly once it inlines one of them.
target_compile_options(cafnode_client PUBLIC $<BUILD_INTERFACE:$<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>>)

# The target cafnode::base comes with the supervision library, which needs CAF. The client brings the archive along.
if(CAFNODE_INSTALL)
  install(TARGETS cafnode_base ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT client
    FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/cafnode" COMPONENT client)
  install(DIRECTORY examples/ DESTINATION "${CMAKE_INSTALL_DATADIR}/cafnode/examples/client" COMPONENT client)
  cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_LIBDIR BASE_DIRECTORY "/<prefix>" OUTPUT_VARIABLE folder)
  string(REPLACE "/<prefix>" "$<INSTALL_PREFIX>" folder "${folder}")
  target_link_libraries(cafnode_client INTERFACE "$<INSTALL_INTERFACE:${folder}/libcafnode_base.a>")
endif()
