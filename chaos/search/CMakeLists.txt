cafnode_module(chaos_job_pool HEADERS job_pool.hpp SOURCES job_pool.cpp PRIVATE_DEPS cafnode::base fmt::fmt)

cafnode_module(chaos_search
  HEADERS life_line.hpp long_life.hpp machine_guard.hpp mutants.hpp pool_mutants.hpp run_simulation.hpp shrink.hpp
  SOURCES life_line.cpp long_life.cpp machine_guard.cpp required_hazards.cpp run_simulation.cpp shrink.cpp
  DEPS cafnode::chaos_driver cafnode::chaos_judge cafnode::chaos_plan cafnode::chaos_run
  PRIVATE_DEPS Boost::json fmt::fmt)
