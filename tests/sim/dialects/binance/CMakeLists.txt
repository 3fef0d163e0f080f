cafnode_dialect_test(binance
  binance_bench.cpp frames_test.cpp orders_test.cpp rest_test.cpp signature_test.cpp streams_test.cpp)
