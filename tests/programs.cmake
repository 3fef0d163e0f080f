# Which tests share a program. Tests of neighbouring code use the same templates, which one unit compiles only once.
# Each test is still a process of its own, with the cases of its own sources. A test that is not named here has a
# program of its name.

cafnode_test_program(runtime_tests
  TESTS base_tests terminal_tests observe_tests identity_tests cluster_tests log_tests config_store_tests rollout_tests
    gateway_tests exact_json_tests)
cafnode_test_program(reader_tests TESTS store_tests conf_tests venues_tests venue_stops_tests)
cafnode_test_program(state_tests TESTS orders_tests risk_tests pool_tests migrate_tests egress_tests)
cafnode_test_program(actor_tests PRECOMPILED node
  TESTS process_tests virtual_tests faults_tests host_tests supervision_tests)
cafnode_test_program(connection_tests PRECOMPILED node TESTS session_tests toy_venue_tests service_tests)
cafnode_test_program(assembly_tests PRECOMPILED node
  TESTS control_tests control_egress_tests node_tests agent_tests virtual_gateway_tests)
cafnode_test_program(command_tests PRECOMPILED net
  TESTS ctl_tests ctl_egress_tests setup_tests alert_sink_tests node_parts_tests)
cafnode_test_program(exchange_tests PRECOMPILED net
  TESTS sim_tests sim_engine_tests sim_host_tests sim_market_tests sim_virtual_tests sim_wire_tests sim_deribit_tests
    sim_deribit_position_tests sim_binance_tests sim_bybit_tests sim_okx_tests)
cafnode_test_program(simulation_tests POINTS PRECOMPILED node
  TESTS chaos_tests chaos_judge_tests chaos_report_tests chaos_script_tests chaos_play_tests chaos_stage_tests
    chaos_remote_tests driver_tests members_tests consensus_tests)
