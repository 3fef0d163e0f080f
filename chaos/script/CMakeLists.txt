# The scripts that people write: their grammar, and the course that one takes.
cafnode_module(chaos_script
  HEADERS check_script.hpp course.hpp draw.hpp fault_book.hpp healing.hpp layout.hpp map_reader.hpp play.hpp
          read_check.hpp read_script.hpp read_step.hpp scene.hpp script.hpp stage_plan.hpp standing.hpp steady_gate.hpp
          step_run.hpp watch.hpp words.hpp write_script.hpp node_targets.hpp remote_rules.hpp
          script_schema.hpp proxy_checks.hpp script_venue.hpp actor_paths.hpp actor_picker.hpp actor_sweep.hpp
          order_harm.hpp
  SOURCES check_script.cpp course.cpp draw.cpp fault_book.cpp healing.cpp layout.cpp map_reader.cpp play.cpp
          read_check.cpp read_script.cpp read_step.cpp scene.cpp stage_plan.cpp standing.cpp steady_gate.cpp
          step_run.cpp watch.cpp words.cpp write_script.cpp node_targets.cpp remote_rules.cpp script_schema.cpp
          proxy_checks.cpp script_venue.cpp actor_paths.cpp actor_picker.cpp actor_sweep.cpp order_harm.cpp
  DEPS cafnode::base cafnode::conf cafnode::chaos_plan cafnode::chaos_report cafnode::chaos_stage
  PRIVATE_DEPS cafnode::chaos_checker cafnode::faults cafnode::observe cafnode::session cafnode::supervision
               cafnode::sim_dialects Boost::json fmt::fmt)
