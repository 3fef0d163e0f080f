cafnode_module(sim_binance
  HEADERS access.hpp account_calls.hpp api_reply.hpp backend.hpp dispatcher.hpp encode_account.hpp encode_market.hpp
    endpoints.hpp engine_terms.hpp errors.hpp limits.hpp market_streams.hpp order_actions.hpp order_gateway.hpp
    order_params.hpp order_socket.hpp queries.hpp rest_api.hpp rows.hpp session.hpp settings.hpp signature.hpp
    stream_socket.hpp user_streams.hpp venue.hpp
  SOURCES access.cpp account_calls.cpp backend.cpp dispatcher.cpp encode_account.cpp encode_market.cpp endpoints.cpp
    engine_terms.cpp errors.cpp limits.cpp market_streams.cpp order_actions.cpp order_gateway.cpp order_params.cpp
    order_socket.cpp queries.cpp rest_api.cpp settings.cpp signature.cpp stream_socket.cpp user_streams.cpp venue.cpp
  DEPS cafnode::base cafnode::sim_common cafnode::sim_engine cafnode::sim_host cafnode::sim_line Boost::json fmt::fmt
    OpenSSL::Crypto)
