cafnode_test(gateway_tests
  SOURCES order_book_test.cpp read_cache_test.cpp subscription_hub_test.cpp topic_table_test.cpp topic_test.cpp
    exchange_source_test.cpp feed_watch_test.cpp handover_test.cpp overlap_filter_test.cpp backlog_table_test.cpp
    refused_logins_test.cpp early_orders_test.cpp wait_table_test.cpp plain_request_test.cpp polled_topics_test.cpp
    expiry_memory_test.cpp market_clock_test.cpp
  DEPS cafnode::gateway fmt::fmt LABELS unit)
