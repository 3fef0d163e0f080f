cafnode_test(risk_tests
  SOURCES lease_timers_test.cpp mark_board_test.cpp order_check_test.cpp rate_meters_test.cpp rule_book_test.cpp
    crossing_test.cpp rule_codec_test.cpp flatten_test.cpp profit_test.cpp last_values_test.cpp outside_test.cpp
    account_rows_test.cpp exit_watch_test.cpp alert_states_test.cpp past_test.cpp confirmed_time_test.cpp
    unknown_word_test.cpp key_line_test.cpp
  DEPS cafnode::migrate cafnode::risk LABELS unit TIMEOUT 400)
