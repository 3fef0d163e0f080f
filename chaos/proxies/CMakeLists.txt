# Proxies in virtual time, and the rules for what they saw.
cafnode_module(chaos_proxies
  HEADERS proxy_checker.hpp proxy_history.hpp proxy_network.hpp virtual_tunnel.hpp
  SOURCES proxy_checker.cpp proxy_network.cpp virtual_tunnel.cpp
  DEPS cafnode::base cafnode::chaos_judge cafnode::chaos_plan cafnode::sim_virtual
  PRIVATE_DEPS fmt::fmt)
