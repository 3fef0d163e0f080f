cafnode_test(faults_tests
  SOURCES actor_faults_test.cpp fault_desk_test.cpp fault_world.cpp lease_table_test.cpp actor_names_test.cpp
          stall_test.cpp
  DEPS cafnode::faults cafnode::supervision cafnode::virtual_time LABELS unit)
