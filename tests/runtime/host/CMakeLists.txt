cafnode_test(host_tests
  SOURCES actor_host_test.cpp io_unit_test.cpp process_end_test.cpp signals_test.cpp spinning_test.cpp
    thread_rehearsal_test.cpp
  DEPS cafnode::host fmt::fmt LABELS unit)
