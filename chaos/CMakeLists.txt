# Whole lives of a node under faults, judged by the exchange's log.
add_subdirectory(excuses)
add_subdirectory(driver)
add_subdirectory(ways)
add_subdirectory(shim)
add_subdirectory(network)
add_subdirectory(etcd)
add_subdirectory(plan)
add_subdirectory(members)
add_subdirectory(stage)
add_subdirectory(report)
add_subdirectory(judge)
add_subdirectory(proxies)
add_subdirectory(world)
add_subdirectory(group)
add_subdirectory(run)
add_subdirectory(search)
add_subdirectory(script)
add_subdirectory(pool)
add_subdirectory(strategies)
add_subdirectory(hedges)
add_subdirectory(market)
add_subdirectory(remote)

cafnode_program(caf-chaos COLD POINTS PRECOMPILED node
  SOURCES life_script.cpp main.cpp members_command.cpp report_command.cpp run_again.cpp run_command.cpp
          script_command.cpp script_line.cpp shim_command.cpp
          sim_command.cpp sim_line.cpp simulation_commands.cpp
          remote_setup.cpp shipped_scripts.cpp stop_signals.cpp
          replay/recording_reader.cpp replay/replay_command.cpp replay/session_replay.cpp
  DEPS cafnode::chaos_judge cafnode::chaos_run cafnode::chaos_members cafnode::chaos_processes cafnode::chaos_report
       cafnode::chaos_excuses cafnode::chaos_group cafnode::chaos_market cafnode::chaos_script
       cafnode::chaos_search cafnode::chaos_simulation cafnode::chaos_remote cafnode::ctl fmt::fmt)
