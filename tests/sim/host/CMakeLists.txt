cafnode_test(sim_host_tests
  SOURCES delivery_test.cpp venue_test.cpp
  DEPS cafnode::sim_virtual LABELS unit)
