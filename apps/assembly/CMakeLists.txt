# Puts a node together, for caf-node and the simulation alike.
cafnode_module(assembly
  HEADERS cluster_events.hpp cluster_parts.hpp egress_part.hpp gateway_parts.hpp node_assembly.hpp service_tree.hpp
  SOURCES cluster_events.cpp service_tree.cpp
  POINTS egress_part.cpp node_assembly.cpp
  DEPS cafnode::agent cafnode::control cafnode::gateway cafnode::pool_orders cafnode::rollout
    cafnode::trading)
