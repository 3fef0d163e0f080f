# Runs a machine without actors, so cafctl can link it.
cafnode_module(machine_runner
  HEADERS lane_table.hpp machine_runner.hpp machine_settings.hpp socket_makers.hpp
    recording/call_words.hpp recording/recorder.hpp recording/recording_file.hpp recording/redactor.hpp
  SOURCES lane_table.cpp machine_runner.cpp machine_settings.cpp socket_makers.cpp
    recording/recorder.cpp recording/recording_file.cpp recording/redactor.cpp
  DEPS cafnode::base cafnode::conf cafnode::net cafnode::venues)

cafnode_module(session
  HEADERS
    gate/admission_queue.hpp gate/block_sweeper.hpp gate/cancel_queue.hpp gate/commit_barrier.hpp gate/edit_echoes.hpp
    gate/edit_table.hpp gate/gate_core.hpp gate/in_flight_table.hpp gate/ledger_writer.hpp gate/outcomes.hpp
    gate/position_monitor.hpp gate/reconciler.hpp gate/request_check.hpp gate/risk_check.hpp cancel_while_down.hpp
    cancels_committed.hpp exits_only.hpp relayed_cancel.hpp cancel_tries.hpp gate/list_reader.hpp
    asked_again.hpp board.hpp connection_place.hpp connection_seat.hpp connection_supervisor.hpp counting.hpp
    credit_pool.hpp depot.hpp dial_pace.hpp exchange_client.hpp fault_sampler.hpp from_config.hpp gap_model.hpp
    gate_policy.hpp heartbeat_manager.hpp heartbeat_watch.hpp instrument_check.hpp io_seats.hpp
    link_pulse.hpp login_hold.hpp messages.hpp notice.hpp order_gate.hpp order_messages.hpp
    order_owner.hpp phase.hpp rate_budget.hpp reconcile_summary.hpp round_trips.hpp session_context.hpp
    setup_queue.hpp spender.hpp spent_note.hpp stream_watch.hpp wanted.hpp write_permit.hpp
          instrument_reader.hpp mastery.hpp label_block.hpp tenure.hpp gate/rollback_checker.hpp gate/list_barrier.hpp
    gate/trade_searches.hpp
          request_way.hpp
    endpoint_budget.hpp open_order_poll.hpp rate_slot.hpp gate/order_restorer.hpp
    account_request.hpp account_check.hpp account_names.hpp own_accounts.hpp
    account_stops.hpp login_check.hpp client_path.hpp connection_sockets.hpp standby_connection.hpp
    path_calls.hpp renewal_turn.hpp exit_priority.hpp connection_key.hpp gate/cancel_explainer.hpp
    kept_refusal.hpp obstacle_watch.hpp position_news.hpp gate/marker_sender.hpp
    gate/unlogged_orders.hpp gate/stop_monitor.hpp gate/holder_check.hpp
    ahead_permit.hpp demand_meter.hpp gate/early_news.hpp machine_maker.hpp restart_scope.hpp
    sibling_messages.hpp witness_book.hpp time_sharer.hpp
  SOURCES
    gate/stop_monitor.cpp gate/unlogged_orders.cpp order_gate.cpp witness_book.cpp
    asked_again.cpp board.cpp connection_supervisor.cpp exchange_client_instruments.cpp exchange_client_lanes.cpp
    exchange_client_phases.cpp fault_sampler.cpp from_config.cpp gap_model.cpp heartbeat_watch.cpp
    instrument_check.cpp io_seats.cpp link_pulse.cpp notice.cpp order_owner.cpp
    phase.cpp round_trips.cpp login_check.cpp standby_connection.cpp
    kept_refusal.cpp path_calls.cpp renewal_turn.cpp
    instrument_reader.cpp session_context.cpp spender.cpp spent_note.cpp wanted.cpp
    gate/commit_barrier.cpp gate/edit_echoes.cpp gate/list_barrier.cpp gate/outcomes.cpp
    gate/request_check.cpp cancel_while_down.cpp ahead_permit.cpp cancel_tries.cpp
    gate/trade_searches.cpp machine_maker.cpp account_names.cpp own_accounts.cpp
  POINTS
    endpoint_budget.cpp gate/order_restorer.cpp gate/cancel_explainer.cpp gate/ledger_writer.cpp obstacle_watch.cpp
    credit_pool.cpp depot.cpp dial_pace.cpp exchange_client.cpp exchange_client_orders.cpp exchange_client_setup.cpp
    gate_policy.cpp heartbeat_manager.cpp login_hold.cpp rate_budget.cpp setup_queue.cpp client_path.cpp
    gate/admission_queue.cpp gate/block_sweeper.cpp gate/cancel_queue.cpp gate/edit_table.cpp gate/gate_core.cpp
    gate/in_flight_table.cpp gate/reconciler.cpp gate/rollback_checker.cpp connection_sockets.cpp
    position_news.cpp gate/position_monitor.cpp gate/marker_sender.cpp gate/list_reader.cpp
    gate/early_news.cpp gate/risk_check.cpp gate/holder_check.cpp time_sharer.cpp account_check.cpp
  DEPS cafnode::base cafnode::conf cafnode::venues cafnode::orders cafnode::process cafnode::supervision cafnode::net
       cafnode::host cafnode::observe cafnode::risk cafnode::egress cafnode::machine_runner
  PRIVATE_DEPS cafnode::api_structs fmt::fmt)
