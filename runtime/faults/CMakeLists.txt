# Faults on the processes of a node, for a time: real ones and those of a simulation.
cafnode_module(faults
  HEADERS brakes.hpp fault_desk.hpp fault_kind.hpp fault_wish.hpp lease_table.hpp
  SOURCES actor_faults.cpp brakes.cpp fault_desk.cpp fault_wish.cpp lease_table.cpp
  DEPS cafnode::base cafnode::process CAF::core
  PRIVATE_DEPS fmt::fmt)
