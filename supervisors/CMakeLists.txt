cafnode_module(supervision INSTALL supervision PRECOMPILED caf
  HEADERS action.hpp announcer.hpp change_plan.hpp child_driver.hpp child_phase.hpp child_queries.hpp child_record.hpp
          child_ref.hpp child_spec.hpp child_table.hpp command_judge.hpp end_reason.hpp event.hpp group_wait.hpp
          held_processes.hpp hot_change.hpp id_index.hpp inbox.hpp job_pool.hpp job_runner.hpp management.hpp
          outages.hpp outbox.hpp plan_check.hpp progress.hpp ready_signal.hpp replacements.hpp restart_budget.hpp
          restart_counts.hpp restart_plan.hpp restart_record.hpp restart_window.hpp restarts.hpp
          supervision_machine.hpp supervisor.hpp supervisor_process.hpp words.hpp
          budget_book.hpp change_work.hpp partitions.hpp tuning.hpp tuning_registry.hpp tuning_rules.hpp
          progress_probe.hpp
  SOURCES announcer.cpp change_plan.cpp child_driver.cpp child_phase.cpp child_queries.cpp child_record.cpp
          child_table.cpp command_judge.cpp held_processes.cpp hot_change.cpp id_index.cpp inbox.cpp job_pool.cpp
          job_runner.cpp machine_work.cpp management.cpp outages.cpp plan_check.cpp ready_signal.cpp replacements.cpp
          restart_counts.cpp restart_plan.cpp restart_record.cpp restart_window.cpp restarts.cpp
          supervision_machine.cpp supervisor.cpp supervisor_process.cpp words.cpp partitions.cpp tuning.cpp
          tuning_registry.cpp tuning_rules.cpp progress_probe.cpp
  DEPS cafnode::base cafnode::process CAF::core
  PRIVATE_DEPS fmt::fmt)
