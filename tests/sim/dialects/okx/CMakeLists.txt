cafnode_dialect_test(okx
  account_test.cpp frames_test.cpp okx_bench.cpp orders_test.cpp rest_test.cpp sockets_test.cpp stops_test.cpp)
