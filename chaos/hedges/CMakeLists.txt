# Runs of a cluster whose pool is hedged on a second exchange, from seeds.
cafnode_module(chaos_hedges
  HEADERS hedge_checker.hpp hedge_run.hpp hedge_scenario.hpp hedge_simulation.hpp
  SOURCES hedge_checker.cpp hedge_run.cpp hedge_scenario.cpp hedge_simulation.cpp
  DEPS cafnode::chaos_pool_life)
