# Nodes and exchanges in one virtual time, with their users and faults. Tests and strategies use it by itself.
cafnode_module(chaos_fixture
  HEADERS exchange_desk.hpp node_text.hpp observer.hpp other_people.hpp point_table.hpp prices.hpp workload.hpp
          world.hpp world_faults.hpp
  SOURCES exchange_desk.cpp node_text.cpp observer.cpp other_people.cpp point_table.cpp workload.cpp world.cpp
          verify_nodes.cpp world_faults.cpp
  DEPS cafnode::base cafnode::chaos_judge cafnode::conf cafnode::chaos_plan cafnode::chaos_world cafnode::sim_virtual
       cafnode::chaos_pool cafnode::chaos_proxies cafnode::egress
  PRIVATE_DEPS Boost::json fmt::fmt)

# The history of a run, and all rules for it. Runs on real processes use it too.
cafnode_module(chaos_checker
  HEADERS run_checker.hpp run_history.hpp
  SOURCES run_checker.cpp run_history.cpp
  DEPS cafnode::chaos_hedges cafnode::chaos_judge cafnode::chaos_pool cafnode::chaos_proxies
       cafnode::chaos_strategy_checker)

# The runner, and the plans of runs with pools.
cafnode_module(chaos_run
  HEADERS aimed_plan.hpp cancel_clock.hpp etcd_plan.hpp hedge_load.hpp hedge_plan.hpp pool_monitor.hpp pool_plan.hpp
          stop_plan.hpp account_plan.hpp
          direct_plan.hpp proxy_operator.hpp push_load.hpp replay.hpp simulation_run.hpp
  SOURCES aimed_plan.cpp cancel_clock.cpp etcd_plan.cpp hedge_load.cpp hedge_plan.cpp pool_monitor.cpp pool_plan.cpp
          stop_plan.cpp account_plan.cpp
          direct_plan.cpp proxy_operator.cpp push_load.cpp replay.cpp simulation_run.cpp
  DEPS cafnode::chaos_checker cafnode::chaos_fixture cafnode::chaos_strategies cafnode::rollout
  PRIVATE_DEPS Boost::json fmt::fmt)
