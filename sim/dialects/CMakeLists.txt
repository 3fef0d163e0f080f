add_subdirectory(binance)
add_subdirectory(bybit)
add_subdirectory(common)
add_subdirectory(deribit)
add_subdirectory(okx)

cafnode_module(sim_dialects
  HEADERS venues.hpp
  SOURCES venues.cpp
  DEPS cafnode::base cafnode::sim_host cafnode::sim_binance cafnode::sim_bybit cafnode::sim_deribit cafnode::sim_okx)
