cafnode_dialect_test(binance
  account_test.cpp binance_bench.cpp frames_test.cpp orders_test.cpp rest_test.cpp signature_test.cpp stops_test.cpp
  streams_test.cpp)
