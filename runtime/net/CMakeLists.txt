cafnode_module(net PRECOMPILED net
  HEADERS address_memory.hpp address_race.hpp dial_service.hpp dial_options.hpp endpoint_text.hpp
          handshake_gate.hpp http_ask.hpp http_backlog.hpp http_client.hpp http_crowd.hpp http_error.hpp
          http_question.hpp http_server.hpp http_target.hpp line_splitter.hpp local_folders.hpp local_socket.hpp
          lookup_pool.hpp name_lookup.hpp retry_after.hpp send_queue.hpp tcp_listener.hpp tls_context.hpp tls_fault.hpp
          tls_session.hpp tls_source.hpp upgrade_head.hpp ws_link.hpp resolver_config.hpp http_interim.hpp
          signing.hpp ws_request.hpp ws_session.hpp proxy_options.hpp proxy_handshake.hpp proxy_tunnel.hpp
          http_pool.hpp http_stream.hpp ws_codec.hpp ws_outbox.hpp
  SOURCES address_memory.cpp address_race.cpp beast_ws_link.cpp dial_service.cpp dialer.cpp
          endpoint_text.cpp handshake_gate.cpp http_ask.cpp http_backlog.cpp http_client.cpp
          http_connection.cpp http_connection_end.cpp http_crowd.cpp http_error.cpp http_question.cpp http_reply.cpp
          http_server.cpp http_target.cpp http_turns.cpp http_unread.cpp line_splitter.cpp link_fault.cpp
          local_folders.cpp local_socket.cpp lookup_pool.cpp name_lookup.cpp retry_after.cpp send_queue.cpp
          tcp_listener.cpp tls_context.cpp tls_fault.cpp tls_session.cpp tls_source.cpp upgrade_head.cpp
          resolver_config.cpp signing.cpp ws_accept.cpp ws_request.cpp connect_handshake.cpp proxy_tunnel.cpp
          socks5_handshake.cpp idle_connections.cpp http_stream.cpp ws_codec.cpp ws_outbox.cpp ws_stream.cpp
  # Beast's WebSocket needs as much memory as a batch.
  APART ws_codec.cpp
  DEPS cafnode::base
  PRIVATE_DEPS Boost::headers c-ares::cares OpenSSL::SSL OpenSSL::Crypto fmt::fmt)

# Apart, since no node needs it.
cafnode_module(net_blocking COLD PRECOMPILED net HEADERS blocking_pool.hpp SOURCES blocking_pool.cpp
  DEPS cafnode::net PRIVATE_DEPS Boost::headers Threads::Threads)
