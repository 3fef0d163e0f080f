# Whole lives of a cluster with a pool, from seeds.
cafnode_module(chaos_pool_life PRECOMPILED caf
  HEADERS pool_life.hpp pool_hazards.hpp pool_mutants.hpp pool_plan.hpp pool_simulation.hpp push_load.hpp
          push_plan.hpp etcd_plan.hpp
  SOURCES pool_life.cpp pool_hazards.cpp pool_plan.cpp pool_simulation.cpp push_load.cpp etcd_plan.cpp
  DEPS cafnode::chaos_driver cafnode::chaos_life cafnode::chaos_script cafnode::chaos_search cafnode::chaos_strategies
       cafnode::rollout)
