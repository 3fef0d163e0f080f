# What a script is played on.
cafnode_module(chaos_stage HEADERS stage.hpp
  DEPS cafnode::base cafnode::chaos_judge cafnode::chaos_plan cafnode::chaos_pool cafnode::observe)

# The simulation's.
cafnode_module(chaos_simulation
  HEADERS virtual_stage.hpp
  SOURCES virtual_stage.cpp
  DEPS cafnode::chaos_run cafnode::chaos_script cafnode::chaos_stage cafnode::control)

# A child process that ends with its parent.
cafnode_module(chaos_program HEADERS program.hpp SOURCES program.cpp DEPS cafnode::base PRIVATE_DEPS fmt::fmt)

# The launcher of real processes, and the clients of their control APIs.
cafnode_module(chaos_processes
  HEADERS audit_file.hpp crowd.hpp fault_hands.hpp json_caller.hpp leave_taking.hpp life_sign.hpp
          line_finder.hpp machine_time.hpp own_house.hpp
          own_cluster.hpp pool_crowd.hpp run_folder.hpp api_rows.hpp list_history.hpp stage_failure.hpp link_probe.hpp
          own_proxies.hpp order_line.hpp small_disk.hpp hosted_maker.hpp own_makers.hpp
  SOURCES audit_file.cpp crowd.cpp fault_hands.cpp json_caller.cpp leave_taking.cpp life_sign.cpp
          line_finder.cpp own_house.cpp run_folder.cpp
          own_cluster.cpp pool_crowd.cpp api_rows.cpp list_history.cpp link_probe.cpp own_proxies.cpp
          order_line.cpp small_disk.cpp hosted_maker.cpp own_makers.cpp
  DEPS cafnode::base cafnode::chaos_fixture cafnode::chaos_plan cafnode::chaos_script cafnode::chaos_stage
       cafnode::chaos_program cafnode::chaos_shim cafnode::sim_deribit Boost::json
  PRIVATE_DEPS cafnode::identity cafnode::net cafnode::net_blocking fmt::fmt Threads::Threads)
