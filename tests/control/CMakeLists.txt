cafnode_test(control_tests
  SOURCES api_structs_test.cpp cluster/placement_price_test.cpp
          access_test.cpp api_rig.cpp chaos/chaos_routes_test.cpp events/event_followers_test.cpp http_api_test.cpp
          json_writer_test.cpp orders/instrument_routes_test.cpp orders/order_list_test.cpp
          orders/order_routes_test.cpp orders/order_story_test.cpp orders/positions_test.cpp
          push/config_drift_test.cpp push/config_plan_test.cpp push/config_routes_test.cpp
          push/config_startup_test.cpp push/push_course_test.cpp record_shelf_test.cpp request_reader_test.cpp
          request_text_test.cpp telemetry/board_metrics_test.cpp telemetry/event_counts_test.cpp
          telemetry/severity_test.cpp telemetry/telemetry_test.cpp
          telemetry/to_event_test.cpp tree/tree_facts_test.cpp tree/tree_processes_test.cpp tree/tree_routes_test.cpp
          tree/tree_scale_test.cpp tree/tree_view_test.cpp view_json_test.cpp orders/cancel_all_routes_test.cpp
          dashboard/page_logins_test.cpp dashboard/stream_test.cpp dashboard/views_test.cpp
          dashboard/tree_outline_test.cpp failovers/failover_book_test.cpp push/later_changes_test.cpp
          accounts/account_warnings_test.cpp accounts/risk_shares_test.cpp
  DEPS cafnode::api_structs cafnode::control cafnode::faults cafnode::virtual_time fmt::fmt
  LABELS unit)

cafnode_test(control_egress_tests
  SOURCES api_rig.cpp egress/egress_routes_test.cpp egress/egress_views_test.cpp
  DEPS cafnode::api_structs cafnode::control cafnode::faults fmt::fmt
  LABELS unit)
