cafnode_test(sim_deribit_position_tests SOURCES position_test.cpp ../dialect_bench.cpp
  DEPS cafnode::sim_virtual LABELS unit)
