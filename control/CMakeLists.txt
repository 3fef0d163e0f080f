foreach(part IN ITEMS backup history pools chaos egress telemetry)
  include(${part}.cmake OPTIONAL)
endforeach()

set(generated "${CAFNODE_GENERATED}/control/generated")

cafnode_module(control COLD PRECOMPILED node
  HEADERS access.hpp api_call.hpp api_fault.hpp params.hpp chaos/chaos_json.hpp cluster/relay.hpp
          cluster/cluster_metrics.hpp cluster/member_event.hpp control_actions.hpp
          cluster/exchange_latencies.hpp cluster/log_settings.hpp cluster/placement_price.hpp cluster/role_event.hpp
          events/alarm_tally.hpp readiness.hpp routes.hpp orders/cancel_all_routes.hpp push/config_routes.hpp
          events/event_followers.hpp events/event_kinds.hpp events/event_pages.hpp http_api.hpp
          json_writer.hpp node_views.hpp open_reads.hpp orders/order_finder.hpp
    orders/key_exits.hpp orders/order_holders.hpp orders/order_json.hpp
          orders/page_place.hpp push/config_drift.hpp push/config_json.hpp push/config_keeper.hpp
          push/config_messages.hpp push/config_news.hpp push/config_plan.hpp push/config_startup.hpp
          push/stored_secrets.hpp push/tuning_plan.hpp
          push/push_course.hpp push/tree_change.hpp pools/pool_metrics.hpp pools/pool_orders.hpp pools/pool_summary.hpp
          pools/hedge_summary.hpp pools/forecast_summary.hpp pools/topology_survey.hpp pools/order_wait.hpp
    orders/order_refusal.hpp record_shelf.hpp request_reader.hpp request_text.hpp
          telemetry/board_metrics.hpp telemetry/event_counts.hpp telemetry/severity.hpp
          telemetry/telemetry.hpp telemetry/to_event.hpp telemetry/tree_metrics.hpp tree/actor_sight.hpp
          tree/restart_answer.hpp tree/tree_history.hpp tree/tree_json.hpp tree/tree_node.hpp tree/tree_row.hpp
    tree/services_root.hpp tree/stall_table.hpp
          tree/tree_store.hpp tree/tree_view.hpp view_json.hpp
          dashboard/dashboard_model.hpp dashboard/dashboard_routes.hpp dashboard/dashboard_service.hpp
          dashboard/dashboard_source.hpp dashboard/node_meter.hpp dashboard/page_logins.hpp dashboard/route_reader.hpp
          dashboard/stream_client.hpp dashboard/view_poller.hpp dashboard/watched_view.hpp stream/state_table.hpp
          dashboard/dashboard_inputs.hpp dashboard/tree_outline.hpp
          strategies/rule_requests.hpp strategies/strategy_json.hpp accounts/account_json.hpp
          accounts/risk_shares.hpp
          failovers/failover.hpp failovers/failover_board.hpp failovers/failover_book.hpp
          failovers/failover_recorder.hpp push/later_changes.hpp push/run_pushes.hpp
          accounts/account_warnings.hpp orders/order_story.hpp strategies/rule_effects.hpp
          strategies/scope_checks.hpp
          api_received.hpp api_request.hpp api_value.hpp ${control_headers}
  SOURCES access.cpp api_fault.cpp api_request.cpp params.cpp chaos/chaos_json.cpp chaos/chaos_routes.cpp
          cluster/node_routes.cpp
          cluster/cluster_metrics.cpp cluster/member_event.cpp cluster/relay.cpp connection_routes.cpp
          cluster/config_routes.cpp
          cluster/exchange_latencies.cpp
          cluster/log_routes.cpp cluster/master_routes.cpp cluster/placement_price.cpp cluster/role_event.cpp
          events/event_followers.cpp events/event_kinds.cpp events/event_pages.cpp events/event_routes.cpp
          health_routes.cpp http_api.cpp json_writer.cpp open_reads.cpp orders/instrument_routes.cpp
          orders/fill_routes.cpp orders/order_finder.cpp
    orders/key_exits.cpp orders/order_holders.cpp orders/order_json.cpp
          orders/order_list_routes.cpp orders/order_routes.cpp orders/page_place.cpp orders/position_routes.cpp
          push/config_drift.cpp push/config_json.cpp push/config_keeper.cpp push/config_keeper_push.cpp
          push/config_keeper_store.cpp push/config_plan.cpp push/config_routes.cpp push/config_startup.cpp
          push/push_course.cpp push/stored_secrets.cpp push/tree_change.cpp record_shelf.cpp request_reader.cpp
          request_text.cpp
          telemetry/board_metrics.cpp telemetry/event_counts.cpp
          telemetry/severity.cpp telemetry/telemetry.cpp telemetry/to_event.cpp
          telemetry/tree_metrics.cpp
          tree/actor_sight.cpp tree/restart_answer.cpp tree/tree_changes.cpp tree/tree_history.cpp tree/tree_json.cpp
          tree/tree_node.cpp tree/tree_routes.cpp tree/tree_store.cpp tree/tree_view.cpp tree/stall_table.cpp
          events/alarm_routes.cpp events/alarm_tally.cpp readiness.cpp view_json.cpp
    pools/hedge_summary.cpp pools/pool_metrics.cpp pools/pool_orders.cpp pools/pool_routes.cpp pools/pool_summary.cpp
    pools/forecast_summary.cpp pools/topology_routes.cpp pools/topology_survey.cpp pools/order_wait.cpp
    orders/cancel_all_routes.cpp orders/order_refusal.cpp
          dashboard/dashboard_model.cpp dashboard/dashboard_routes.cpp dashboard/dashboard_service.cpp
          dashboard/dashboard_source.cpp dashboard/node_meter.cpp dashboard/page_logins.cpp dashboard/route_reader.cpp
          dashboard/stream_client.cpp dashboard/view_poller.cpp dashboard/watched_view.cpp stream/state_table.cpp
          dashboard/page_routes.cpp dashboard/tree_outline.cpp dashboard/tree_outline_route.cpp
          accounts/account_json.cpp accounts/risk_shares.cpp api_value.cpp
          accounts/account_warnings.cpp orders/order_story.cpp strategies/rule_effects.cpp
          strategies/listing_routes.cpp strategies/scope_checks.cpp
          strategies/rule_requests.cpp strategies/strategy_json.cpp strategies/strategy_routes.cpp ${control_sources}
          failovers/failover.cpp failovers/failover_book.cpp failovers/failover_recorder.cpp
          failovers/failover_routes.cpp push/run_pushes.cpp push/later_changes.cpp
          push/tuning_plan.cpp "${generated}/routes.cpp" "${generated}/writers.cpp"
  DEPS cafnode::base cafnode::members cafnode::conf cafnode::config_store cafnode::faults cafnode::observe
       cafnode::consensus cafnode::process cafnode::stream
       cafnode::supervision cafnode::net cafnode::orders cafnode::session cafnode::exact_json
    cafnode::pool_plan cafnode::pool_topology cafnode::pool cafnode::egress_core cafnode::trading cafnode::history
  PRIVATE_DEPS cafnode::api_structs fmt::fmt)

add_subdirectory(rollout)
add_subdirectory(stream)
