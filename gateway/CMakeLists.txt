# The front door for strategies: the native API, Deribit's API, and market data.
set(description "${CMAKE_CURRENT_SOURCE_DIR}/native/openrpc.json")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${description}")
file(READ "${description}" openrpc_text)
configure_file(native/openrpc_document.cpp.in openrpc_document.cpp @ONLY)

cafnode_module(gateway PRECOMPILED node
  HEADERS
    client_socket.hpp directory.hpp event_loop.hpp gateway.hpp gateway_context.hpp market/exchange_market.hpp
    market/exchange_read.hpp market/exchange_source.hpp market/market_json.hpp market/market_service.hpp
    market/expiry_memory.hpp
    market/order_book.hpp market/read_cache.hpp market/relay_source.hpp market/topic.hpp market/topic_table.hpp
    native/native_call.hpp native/native_json.hpp native/native_socket.hpp slot_table.hpp
    native/position_notices.hpp operator_routes.hpp order_entry.hpp
    rpc/credentials.hpp rpc/json.hpp rpc/request.hpp shadow/http_input.hpp shadow/shadow_api.hpp
    shadow/order_response.hpp shadow/placement.hpp
    shadow/placement_table.hpp shadow/shadow_call.hpp shadow/shadow_json.hpp
    market/exchange_connection.hpp market/exchange_dialer.hpp market/feed_item.hpp market/feed_publisher.hpp
    market/handover.hpp market/overlap_filter.hpp market/read_queue.hpp market/silence_watch.hpp market/source_spec.hpp
    market/exchange_route.hpp market/feed_clock.hpp market/feed_watch.hpp market/topic_health.hpp
    market/market_clock.hpp
    backlog_table.hpp early_orders.hpp native/status_reader.hpp refused_logins.hpp status_board.hpp wait_table.hpp
    native/rpc_responder.hpp rpc/json_buffer.hpp rpc/plain_request.hpp
    account_reads.hpp account_views.hpp market/polled_topics.hpp
    gateway_service.hpp market/connection_registry.hpp market/connection_task.hpp market/supervised_relay.hpp
    market/supervised_source.hpp method_access.hpp peer_gateways.hpp
    native/exclusive_copy.hpp programs/program_actor.hpp programs/program_registry.hpp
  SOURCES
    client_socket.cpp directory.cpp gateway.cpp gateway_context.cpp market/exchange_market.cpp
    market/exchange_source.cpp market/market_json.cpp market/market_service.cpp market/order_book.cpp
    market/read_cache.cpp market/relay_source.cpp market/topic_table.cpp native/data_methods.cpp
    native/native_call.cpp native/native_json.cpp native/native_socket.cpp
    native/session_methods.cpp operator_routes.cpp order_entry.cpp rpc/credentials.cpp
    rpc/request.cpp shadow/http_input.cpp shadow/passed_reads.cpp shadow/shadow_api.cpp shadow/shadow_call.cpp
    shadow/shadow_channels.cpp shadow/shadow_json.cpp shadow/shadow_order_methods.cpp shadow/shadow_query_methods.cpp
    shadow/shadow_session_methods.cpp shadow/order_response.cpp shadow/placement.cpp
    market/exchange_connection.cpp market/exchange_dialer.cpp market/feed_item.cpp market/feed_publisher.cpp
    market/handover.cpp market/overlap_filter.cpp market/read_queue.cpp market/exchange_route.cpp
    market/feed_clock.cpp market/polled_topics.cpp native/rpc_responder.cpp rpc/plain_request.cpp account_reads.cpp
    market/market_clock.cpp
    account_views.cpp native/account_methods.cpp native/history_methods.cpp
    backlog_table.cpp early_orders.cpp refused_logins.cpp status_board.cpp wait_table.cpp peer_gateways.cpp
    "${CMAKE_CURRENT_BINARY_DIR}/openrpc_document.cpp"
    gateway_service.cpp market/connection_registry.cpp market/supervised_relay.cpp market/supervised_source.cpp
    native/exclusive_copy.cpp native/program_methods.cpp programs/program_actor.cpp programs/program_registry.cpp
  POINTS market/feed_watch.cpp market/topic.cpp native/order_methods.cpp native/position_notices.cpp
    native/status_reader.cpp
  DEPS cafnode::control cafnode::egress_core cafnode::net cafnode::risk cafnode::trading cafnode::session
    cafnode::exact_json
  PRIVATE_DEPS cafnode::api_structs fmt::fmt)
