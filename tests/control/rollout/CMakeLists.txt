cafnode_test(rollout_tests
  SOURCES log_copy_test.cpp rules_test.cpp
  DEPS cafnode::rollout LABELS unit)
