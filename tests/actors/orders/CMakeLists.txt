cafnode_test(orders_tests
  SOURCES
    fill_totals_test.cpp
    caretaker_test.cpp command_test.cpp ended_shelf_test.cpp exchange_clock_test.cpp instrument_book_test.cpp
    spared_ids_test.cpp
    instrument_reading_test.cpp instrument_samples.cpp instrument_table_test.cpp label_test.cpp ledger_doubts_test.cpp
    ledger_fills_test.cpp ledger_test.cpp order_records_test.cpp position_check_test.cpp snapshot_test.cpp
    legacy_label_test.cpp legs_test.cpp reconciliation_test.cpp restore_rules_test.cpp rollback_check_test.cpp
    venue_rules_test.cpp loss_windows_test.cpp rollback_mark_test.cpp marker_test.cpp deferred_event_test.cpp
    trading_thread_test.cpp
    stop_rules_test.cpp
  DEPS cafnode::chaos_disk cafnode::orders LABELS unit)
