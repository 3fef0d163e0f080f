add_subdirectory(line)
add_subdirectory(engine)
add_subdirectory(host)
add_subdirectory(dialects)
add_subdirectory(wire)
add_subdirectory(virtual)

# The exchange over sockets.
cafnode_module(sim_server
  HEADERS audit_buffer.hpp audit_file.hpp control_port.hpp control_token.hpp exchange_server.hpp
  SOURCES audit_buffer.cpp audit_file.cpp control_port.cpp control_token.cpp exchange_server.cpp
  DEPS cafnode::base cafnode::sim_dialects cafnode::sim_host cafnode::sim_wire Threads::Threads)

cafnode_program(exchange-sim COLD INSTALL node SOURCES sim_main.cpp DEPS cafnode::sim_server)
cafnode_use_jemalloc(exchange-sim)
