cafnode_test(process_tests
  SOURCES dead_letters_test.cpp end_watch_test.cpp fence_test.cpp mailbox_bound_test.cpp mailbox_length_test.cpp
          mailbox_restart_test.cpp mailbox_stash_test.cpp mailbox_stress_test.cpp messages_test.cpp
          name_registry_test.cpp process_base_test.cpp process_life_test.cpp process_threads_test.cpp
          process_traps_test.cpp processes_page_test.cpp quiet_scheduler_test.cpp reason_test.cpp
          services_test.cpp timer_queue_test.cpp timer_table_test.cpp timer_thread_test.cpp
  DEPS cafnode::virtual_time LABELS unit)

# Compiled by the test itself, and meant to be refused.
add_test(NAME process.float_message_is_refused
  COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only -I${PROJECT_SOURCE_DIR}
          ${CMAKE_CURRENT_SOURCE_DIR}/refused/float_message.cpp)
set_tests_properties(process.float_message_is_refused PROPERTIES
  LABELS unit TIMEOUT 120 PASS_REGULAR_EXPRESSION "quote may not cross nodes")
