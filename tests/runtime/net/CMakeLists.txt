add_library(cafnode_net_peer STATIC "${PROJECT_SOURCE_DIR}/tests/support/memory_search.cpp"
  "${PROJECT_SOURCE_DIR}/tests/support/name_stub.cpp"
  "${PROJECT_SOURCE_DIR}/tests/support/net_peer.cpp")
target_include_directories(cafnode_net_peer PUBLIC "${PROJECT_SOURCE_DIR}")
target_link_libraries(cafnode_net_peer PUBLIC OpenSSL::SSL OpenSSL::Crypto Threads::Threads PRIVATE cafnode_warnings)

cafnode_test(net_tests PRECOMPILED net
  SOURCES address_memory_test.cpp handshake_gate_test.cpp http_ask_test.cpp http_crowd_test.cpp
          http_memory_test.cpp http_parts_test.cpp http_scarce_test.cpp http_server_test.cpp http_stream_test.cpp
          link_address_test.cpp link_answer_test.cpp link_break_test.cpp link_dial_test.cpp link_end_test.cpp
          link_life_test.cpp link_memory_test.cpp local_socket_test.cpp name_lookup_test.cpp tcp_listener_test.cpp
          tls_context_test.cpp upgrade_head_test.cpp ws_link_test.cpp
          http_rules_test.cpp name_search_test.cpp ws_session_test.cpp proxy_dial_test.cpp proxy_handshake_test.cpp
          http_pool_test.cpp ws_codec_test.cpp ws_stream_test.cpp
  DEPS cafnode::net cafnode_net_peer Boost::headers LABELS unit)
set_tests_properties(net_tests PROPERTIES RUN_SERIAL ON) # its floods need both cores, and it judges by the clock
