cafnode_test(chaos_judge_tests
  SOURCES answer_rules_test.cpp canary_test.cpp case_file_test.cpp dangers_test.cpp earlier_test.cpp
    exchange_rules_test.cpp exchange_story_test.cpp fill_rules_test.cpp intent_rules_test.cpp labels_test.cpp
    list_rules_test.cpp order_rules_test.cpp pool_facts_test.cpp quiet_times_test.cpp tables_test.cpp tally_test.cpp
    signal_rules_test.cpp venue_rules_test.cpp excuses_test.cpp
  DEPS cafnode::chaos_judge cafnode::chaos_pool fmt::fmt LABELS unit)
