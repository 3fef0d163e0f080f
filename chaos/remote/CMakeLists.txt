# The stage for real processes: a cluster that runs already, or one that it launches.
cafnode_module(chaos_remote
  HEADERS cluster_sight.hpp connection_injector.hpp fault_outcome.hpp node_injector.hpp node_lease.hpp node_poller.hpp
          node_snapshot.hpp node_workload.hpp own_orders.hpp pool_workload.hpp remote_cluster.hpp remote_exchange.hpp
          remote_stage.hpp run_summary.hpp hold_state.hpp process_injector.hpp
  SOURCES cluster_sight.cpp connection_injector.cpp node_injector.cpp node_lease.cpp node_poller.cpp node_snapshot.cpp
          node_workload.cpp own_orders.cpp pool_workload.cpp remote_cluster.cpp remote_exchange.cpp remote_stage.cpp
          run_summary.cpp process_injector.cpp
  DEPS cafnode::chaos_processes cafnode::chaos_report cafnode::chaos_script Boost::json
  PRIVATE_DEPS fmt::fmt Threads::Threads)
