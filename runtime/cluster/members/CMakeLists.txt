# Who is in a cluster, and how each node is: pure.
cafnode_module(members
  HEADERS address.hpp greeting.hpp life_id.hpp link_number.hpp member.hpp membership.hpp seed_names.hpp
  SOURCES greeting.cpp
  POINTS membership.cpp membership_states.cpp seed_names.cpp
  # A test links another in its place.
  APART greeting.cpp
  DEPS cafnode::base)
