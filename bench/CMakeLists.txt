# A batch of their own: their names clash with using-declarations, which cmake/batches.py does not see.
cafnode_module(bench_parts PRECOMPILED node
  SOURCES decode_bench.cpp decode_machine.cpp
          supervise_bare.cpp supervise_bed.cpp supervise_bench.cpp supervise_otp.cpp supervise_ours.cpp
  DEPS cafnode::node cafnode::chaos_run cafnode_version Boost::json simdjson::simdjson fmt::fmt)

# A batch of their own, since the client's coroutines would add much to the largest unit of the build.
cafnode_module(bench_breadth COLD PRECOMPILED net
  SOURCES breadth_bench.cpp client_calls.cpp
  DEPS cafnode::client Boost::json fmt::fmt)

cafnode_program(caf-bench PRECOMPILED node
  SOURCES bare_client.cpp bare_disk.cpp bare_writer.cpp bench_main.cpp cluster_bench.cpp config_bed.cpp
          config_bench.cpp connections_bench.cpp contestant.cpp
          heartbeat_bench.cpp ledger_bench.cpp
          order_exchange.cpp order_source.cpp order_wire.cpp orders_bench.cpp place_bench.cpp processor.cpp report.cpp
          scratch_folder.cpp session_bed.cpp sim_bench.cpp simulator.cpp storm_bench.cpp stub_exchange.cpp
          cluster_bed.cpp cluster_talk.cpp detection_bench.cpp failover_bench.cpp voter_trio.cpp write_load.cpp
          bulk_bench.cpp flatten_bench.cpp pool_bed.cpp pools_bench.cpp contest.cpp guarded_run.cpp run_sizes.cpp
          dashboard_bench.cpp stream_viewers.cpp cluster_config_bench.cpp
          bare_relay.cpp gateway_bench.cpp gateway_fixture.cpp strategy_wire.cpp
          egress_bench.cpp proxy_choice_bench.cpp proxy_heartbeat_bench.cpp proxy_kill_bench.cpp
          edits_bench.cpp foresight_bench.cpp health_week.cpp stop_bench.cpp continents_bench.cpp
          counts_bench.cpp order_round.cpp wire_socket.cpp bare_quorum.cpp loopback_tls.cpp
          gateway_exchange.cpp gateway_nodes.cpp strategy_seat.cpp strategy_bench.cpp launched_nodes.cpp
          exit_strategy.cpp home_lost_bench.cpp chain_cluster.cpp market_maker.cpp scale_bench.cpp
          venue_cluster.cpp program_lost_bench.cpp idle_node_bench.cpp thread_usage.cpp
  DEPS cafnode::chaos_run cafnode::cluster cafnode::node cafnode::control cafnode::conf cafnode::host cafnode::session
       cafnode::chaos_group cafnode::chaos_processes cafnode::egress_core cafnode::pool_topology cafnode::sim_wire
       cafnode::client cafnode::bench_parts cafnode::bench_breadth
       cafnode::venues cafnode::net cafnode::orders cafnode::store Boost::json simdjson::simdjson fmt::fmt)
if(CAFNODE_SANITIZE) # there it would measure the sanitizers
  set_target_properties(caf-bench cafnode_bench_parts cafnode_bench_breadth PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

# For `caf-bench counts`, which finds it beside itself.
find_path(CAFNODE_CALLGRIND_HEADERS valgrind/callgrind.h)
if(CAFNODE_CALLGRIND_HEADERS AND NOT CAFNODE_SANITIZE)
  add_library(caf-bench-spans MODULE span_counter.cpp)
  target_link_libraries(caf-bench-spans PRIVATE cafnode_warnings)
  target_include_directories(caf-bench-spans SYSTEM PRIVATE "${CAFNODE_CALLGRIND_HEADERS}")
  set_target_properties(caf-bench-spans PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
  add_dependencies(caf-bench caf-bench-spans)
endif()
