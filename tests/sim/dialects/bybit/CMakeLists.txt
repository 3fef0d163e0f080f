cafnode_dialect_test(bybit
  account_test.cpp bybit_bench.cpp frames_test.cpp orders_test.cpp rest_test.cpp sockets_test.cpp stops_test.cpp)
