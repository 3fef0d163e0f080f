# Where connections, voters and master give the least order latency; pure.
cafnode_module(pool_topology
  HEADERS connection_layout.hpp layout_search.hpp topology_plan.hpp topology_problem.hpp voter_choice.hpp
  SOURCES connection_layout.cpp layout_search.cpp topology_plan.cpp voter_choice.cpp
  DEPS cafnode::conf)
