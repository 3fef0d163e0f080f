cafnode_module(sim_okx
  HEADERS access_control.hpp algo_gateway.hpp backend.hpp encode_account.hpp encode_market.hpp engine_terms.hpp
    json_text.hpp order_gateway.hpp params.hpp private_streams.hpp public_streams.hpp queries.hpp rest_api.hpp rows.hpp
    session.hpp settings.hpp socket_api.hpp venue.hpp
  SOURCES access_control.cpp algo_gateway.cpp backend.cpp encode_account.cpp encode_market.cpp engine_terms.cpp
    json_text.cpp order_gateway.cpp params.cpp private_streams.cpp public_streams.cpp queries.cpp rest_api.cpp
    session.cpp settings.cpp socket_api.cpp venue.cpp
  DEPS cafnode::base cafnode::sim_common cafnode::sim_engine cafnode::sim_host cafnode::sim_line Boost::json fmt::fmt)
