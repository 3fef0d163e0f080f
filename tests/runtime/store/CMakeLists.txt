cafnode_test(store_tests
  SOURCES crash_test.cpp damage_test.cpp folder_test.cpp frame_test.cpp journal_test.cpp segment_log_test.cpp
          store_rig.cpp backup_file_test.cpp sync_counter_test.cpp
  DEPS cafnode::chaos_disk cafnode::store LABELS unit)
