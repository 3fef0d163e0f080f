# What a network does to what it carries: pure, and the same in the simulation and in the shim.
cafnode_module(chaos_ways COLD
  HEADERS distances.hpp way_map.hpp
  SOURCES way_map.cpp
  DEPS cafnode::base)
