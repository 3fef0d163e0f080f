# A project of its own, as a strategy's author would write it.
cmake_minimum_required(VERSION 4.4)
project(market_maker LANGUAGES CXX)

find_package(cafnode 0.3 REQUIRED COMPONENTS client)

add_executable(market-maker market_maker.cpp)
target_link_libraries(market-maker PRIVATE cafnode::client)
