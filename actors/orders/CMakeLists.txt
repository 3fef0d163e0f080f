cafnode_module(orders
  HEADERS
    account_positions.hpp caretaker.hpp command.hpp edit_history.hpp ended_shelf.hpp errand.hpp exchange_clock.hpp
    fill_feed.hpp instrument_book.hpp instrument_reading.hpp instrument_table.hpp intent.hpp kept_ledger.hpp label.hpp
    ledger.hpp ledger_archive.hpp ledger_change.hpp name_distance.hpp number_rules.hpp open_records.hpp
    order_filter.hpp order_names.hpp order_records.hpp position_check.hpp reading.hpp written.hpp
    answer_worth.hpp closed_order_scans.hpp leg_book.hpp legs.hpp own_label.hpp refused_questions.hpp restore_rules.hpp
    exit_room.hpp
    stop_rules.hpp exposure_book.hpp order_stream.hpp order_view.hpp rollback.hpp rollback_check.hpp rollback_mark.hpp
    loss_windows.hpp early_stream.hpp marker.hpp
    position_table.hpp trading_thread.hpp ledger_pools.hpp fill_sums.hpp ended_stops.hpp label_index.hpp
    spared_ids.hpp checked_time.hpp transfers.hpp assumed_rules.hpp fill_totals.hpp
  SOURCES
    command.cpp ended_shelf.cpp fill_feed.cpp instrument_book.cpp instrument_reading.cpp
    instrument_table.cpp kept_ledger.cpp ledger_archive.cpp name_distance.cpp number_rules.cpp
    open_records.cpp order_names.cpp reading.cpp assumed_rules.cpp
    answer_worth.cpp closed_order_scans.cpp leg_book.cpp refused_questions.cpp restore_rules.cpp
    order_view.cpp rollback_check.cpp loss_windows.cpp early_stream.cpp trading_thread.cpp ledger_pools.cpp
    exposure_book.cpp transfers.cpp fill_totals.cpp
  POINTS
    ledger_written.cpp stop_rules.cpp exchange_clock.cpp fill_sums.cpp order_stream.cpp
    account_positions.cpp caretaker.cpp errand.cpp intent.cpp label.cpp ledger.cpp ledger_news.cpp order_records.cpp
    rollback_mark.cpp legs.cpp marker.cpp position_check.cpp position_table.cpp exit_room.cpp
  DEPS cafnode::base cafnode::store cafnode::venues
  PRIVATE_DEPS fmt::fmt)
