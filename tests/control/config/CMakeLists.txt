# Every write waits for the disk: on a busy one this takes its time.
cafnode_test(config_store_tests
  SOURCES config_store_test.cpp store_crash_test.cpp store_faults_test.cpp store_rig.cpp store_sequence_test.cpp
          watched_files.cpp saved_config_test.cpp stored_config_test.cpp
  DEPS cafnode::config_store cafnode::stored_config SQLite3::SQLite3 fmt::fmt
  TIMEOUT 180 LABELS unit)
