cafnode_test(supervision_tests
  SOURCES announcer_test.cpp budgets_test.cpp change_test.cpp change_undo_test.cpp child_driver_test.cpp
          child_phase_test.cpp child_table_test.cpp circuits_test.cpp command_judge_test.cpp commands_test.cpp
          conformance_test.cpp hot_change_test.cpp inbox_test.cpp job_runner_test.cpp machine_rig.cpp
          odd_input_test.cpp otp_rules_test.cpp pacing_test.cpp partitions_test.cpp parts_rig.cpp
          plan_check_beyond_test.cpp plan_check_test.cpp property_test.cpp random_life.cpp recorded_scripts.cpp
          reference_calls.cpp reference_model.cpp reference_supervisor.cpp reference_test.cpp reference_world.cpp
          replace_renew_test.cpp replace_stop_first_test.cpp replacements_test.cpp restart_record_test.cpp
          restart_test.cpp restart_window_test.cpp restarts_test.cpp script_maker.cpp start_limit_test.cpp
          stop_groups_test.cpp stopping_test.cpp supervisor_test.cpp tree_world.cpp watchdog_test.cpp tuning_test.cpp
  DEPS cafnode::trace Boost::json fmt::fmt LABELS unit)
