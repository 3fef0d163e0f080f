cafnode_test(history_tests SOURCES day_profits_test.cpp gaps_test.cpp recorder_test.cpp store_test.cpp
  retention_test.cpp
  DEPS cafnode::history cafnode::old_history LABELS unit)
