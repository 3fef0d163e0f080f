add_subdirectory(line)
add_subdirectory(market)
add_subdirectory(deribit)
add_subdirectory(wire)
add_subdirectory(virtual)

# The exchange over sockets: the rooms joined.
cafnode_module(sim_server PRECOMPILED net
  HEADERS audit_buffer.hpp audit_file.hpp control_port.hpp control_token.hpp exchange_server.hpp
  SOURCES audit_buffer.cpp audit_file.cpp control_port.cpp control_token.cpp exchange_server.cpp
  DEPS cafnode::base cafnode::sim_deribit cafnode::sim_wire Threads::Threads)

cafnode_program(exchange-sim INSTALL node SOURCES sim_main.cpp DEPS cafnode::sim_server cafnode::sim_market)
