cafnode_module(sim_virtual
  HEADERS agenda.hpp audit_text.hpp memory_client.hpp memory_line.hpp one_way.hpp virtual_exchange.hpp
  SOURCES memory_client.cpp memory_line.cpp one_way.cpp virtual_exchange.cpp
  DEPS cafnode::base cafnode::sim_line cafnode::sim_dialects cafnode::sim_host fmt::fmt)
