add_subdirectory(bybit)
add_subdirectory(deribit)

cafnode_module(sim_dialects
  HEADERS venues.hpp
  SOURCES venues.cpp
  DEPS cafnode::base cafnode::sim_host cafnode::sim_bybit cafnode::sim_deribit)
