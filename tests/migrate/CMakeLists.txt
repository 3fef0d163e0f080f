cafnode_test(migrate_tests
  SOURCES format_2_test.cpp format_3_test.cpp format_4_test.cpp format_5_test.cpp format_6_test.cpp format_7_test.cpp
    conversion_test.cpp edited_stop_test.cpp old_verdicts_test.cpp saved_value_test.cpp
  DEPS cafnode::consensus cafnode::control cafnode::migrate cafnode::pool_orders LABELS unit)
