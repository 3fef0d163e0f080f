cafnode_test(sim_engine_tests
  SOURCES engine_test.cpp
  DEPS cafnode::sim_engine LABELS unit)
