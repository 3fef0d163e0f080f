# A cluster's membership in virtual time.
cafnode_module(chaos_members
  HEADERS member_life.hpp member_mutants.hpp member_world.hpp traffic.hpp
  SOURCES member_faults.cpp member_judge.cpp member_network.cpp member_world.cpp traffic.cpp
  DEPS cafnode::base cafnode::members
  PRIVATE_DEPS fmt::fmt)
