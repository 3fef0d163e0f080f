# The log and its master in virtual time.
cafnode_module(chaos_group
  HEADERS group_disk.hpp group_faults.hpp group_judge.hpp group_life.hpp group_mutants.hpp group_world.hpp
          consensus_simulation.hpp one_mutant.hpp
  SOURCES group_disk.cpp group_faults.cpp group_judge.cpp group_life.cpp group_world.cpp
          consensus_simulation.cpp
  DEPS cafnode::chaos_disk cafnode::chaos_driver cafnode::consensus
  PRIVATE_DEPS fmt::fmt)
