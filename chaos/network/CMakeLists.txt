# What is between the nodes of a virtual world, and the ports by which their real agents use it.
cafnode_module(chaos_network
  HEADERS memory_line.hpp virtual_desk.hpp virtual_detector.hpp virtual_network.hpp
  SOURCES memory_line.cpp virtual_desk.cpp virtual_detector.cpp virtual_network.cpp
  DEPS cafnode::beats cafnode::chaos_ways cafnode::members cafnode::sim_virtual)
