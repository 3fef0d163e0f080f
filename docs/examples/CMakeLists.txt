# A project of its own, as a user of the library would write it: see README.md.
cmake_minimum_required(VERSION 4.4)
project(supervised_market LANGUAGES CXX)

find_package(cafnode 0.1 REQUIRED COMPONENTS supervision)

add_library(market STATIC market.cpp)
target_link_libraries(market PUBLIC cafnode::supervision)

add_executable(supervised_market market_main.cpp)
target_link_libraries(supervised_market PRIVATE market)

# The same tree under virtual time.
enable_testing()
add_executable(market_test market_test.cpp)
target_link_libraries(market_test PRIVATE market cafnode::virtual_time)
add_test(NAME market_test COMMAND market_test)
