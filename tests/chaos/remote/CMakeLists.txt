cafnode_test(chaos_remote_tests
  SOURCES audit_buffer_test.cpp cluster_sight_test.cpp remote_rules_test.cpp run_reports_test.cpp
  DEPS cafnode::chaos_remote cafnode::control cafnode::sim_server fmt::fmt LABELS unit)
