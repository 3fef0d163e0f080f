cafnode_test(service_tests
  SOURCES cancel_all_tally_test.cpp order_service_test.cpp own_rules_test.cpp request_counts_test.cpp waiting_test.cpp
    state_audit_test.cpp
  DEPS cafnode::trading cafnode::virtual_time LABELS unit)
