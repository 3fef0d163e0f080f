# Who is in a cluster, and how each node is: pure.
cafnode_module(members
  HEADERS address.hpp greeting.hpp life_id.hpp link_number.hpp member.hpp membership.hpp
  SOURCES greeting.cpp
  POINTS membership.cpp membership_states.cpp
  DEPS cafnode::base)
