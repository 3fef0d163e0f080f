cafnode_test(chaos_stage_tests
  SOURCES others_node_test.cpp program_test.cpp run_folder_test.cpp own_proxies_test.cpp
  DEPS cafnode::chaos_processes fmt::fmt LABELS unit)
