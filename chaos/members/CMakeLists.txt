# A cluster's membership in virtual time.
cafnode_module(chaos_members
  HEADERS member_life.hpp member_mutants.hpp member_world.hpp members_simulation.hpp traffic.hpp
  SOURCES member_faults.cpp member_judge.cpp member_network.cpp member_world.cpp members_simulation.cpp traffic.cpp
  DEPS cafnode::base cafnode::chaos_driver cafnode::members
  PRIVATE_DEPS fmt::fmt)
