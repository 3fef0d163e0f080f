cafnode_test(egress_tests
  SOURCES refusal_table_test.cpp address_guard_test.cpp address_weight_test.cpp
          ban_test.cpp choice_test.cpp metered_link_test.cpp replenisher_test.cpp share_ledger_test.cpp
  DEPS cafnode::egress_core fmt::fmt LABELS unit)
