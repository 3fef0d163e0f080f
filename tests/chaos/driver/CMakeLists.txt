cafnode_test(driver_tests
  SOURCES commands_test.cpp shrinker_test.cpp sweep_test.cpp
  DEPS cafnode::chaos_driver
  LABELS unit)
