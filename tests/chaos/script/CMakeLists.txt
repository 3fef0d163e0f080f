cafnode_test(chaos_script_tests
  SOURCES course_test.cpp read_script_test.cpp run_again_test.cpp write_script_test.cpp proxy_checks_test.cpp
          order_harm_test.cpp "${PROJECT_SOURCE_DIR}/chaos/run_again.cpp"
  DEPS cafnode::chaos_script fmt::fmt LABELS unit)

cafnode_test(chaos_play_tests
  SOURCES simulated_scripts_test.cpp
  DEPS cafnode::chaos_script cafnode::chaos_simulation fmt::fmt LABELS unit TIMEOUT 300
  EXTENDED "*every shipped script that the simulation can play*")
