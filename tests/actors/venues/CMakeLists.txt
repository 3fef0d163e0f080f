cafnode_test(venues_tests
  SOURCES
    deribit_auth_test.cpp deribit_bad_input_test.cpp deribit_change_drawn_test.cpp deribit_change_test.cpp
    deribit_deaf_test.cpp deribit_frames_test.cpp
    deribit_handshake_test.cpp deribit_instruments_test.cpp deribit_mutation_test.cpp deribit_orders_test.cpp
    deribit_account_test.cpp deribit_rig.cpp
    deribit_subscription_test.cpp deribit_tables_test.cpp deribit_tomorrow_test.cpp deribit_upkeep_test.cpp
  DEPS cafnode::venues LABELS unit)
