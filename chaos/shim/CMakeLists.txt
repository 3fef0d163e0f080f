# A network with distances and faults, between real processes on one machine.
cafnode_module(chaos_shim PRECOMPILED net
  HEADERS link_shim.hpp tcp_relay.hpp
  SOURCES link_shim.cpp tcp_relay.cpp
  DEPS cafnode::chaos_ways Boost::headers
  PRIVATE_DEPS cafnode::beats Threads::Threads)

cafnode_program(demo-shim PRECOMPILED net SOURCES demo_main.cpp distant_exchange.cpp DEPS cafnode::chaos_shim fmt::fmt)
