cafnode_dialect_test(okx frames_test.cpp okx_bench.cpp orders_test.cpp rest_test.cpp sockets_test.cpp)
