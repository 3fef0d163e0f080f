cafnode_test(members_tests
  SOURCES members_test.cpp way_map_test.cpp
  DEPS cafnode::chaos_members cafnode::chaos_ways
  LABELS unit TIMEOUT 300)
