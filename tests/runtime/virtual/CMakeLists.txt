cafnode_test(virtual_tests
  SOURCES virtual_world_test.cpp
  DEPS cafnode::virtual_time LABELS unit)
