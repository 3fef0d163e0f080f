# A network with distances and faults, between real processes on one machine.
cafnode_module(chaos_shim COLD PRECOMPILED net
  HEADERS link_shim.hpp tcp_relay.hpp socks_fault.hpp proxy_shim.hpp socks_handshake.hpp socks_proxy.hpp
          distant_exchange.hpp
  SOURCES link_shim.cpp tcp_relay.cpp proxy_shim.cpp socks_handshake.cpp socks_proxy.cpp distant_exchange.cpp
  DEPS cafnode::chaos_ways Boost::headers
  PRIVATE_DEPS cafnode::beats Threads::Threads)

cafnode_program(demo-shim COLD PRECOMPILED net SOURCES demo_main.cpp DEPS cafnode::chaos_shim fmt::fmt)
