cafnode_test(sim_market_tests
  SOURCES exact_json_test.cpp feeds_test.cpp market_flow_test.cpp matching_test.cpp memory_test.cpp methods_test.cpp
    order_rules_test.cpp account_test.cpp chain_test.cpp
  DEPS cafnode::sim_deribit LABELS unit)
