# Every library that the project builds on. scripts/setup.sh installs them by their Debian names. First what the
# client and the supervision library need, which is what their users have to have.
find_package(Threads REQUIRED)
if(CAFNODE_CLIENT_ONLY OR NOT CAFNODE_LIBRARY_ONLY)
  find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS json)
  find_package(OpenSSL 3 REQUIRED)
endif()
if(CAFNODE_CLIENT_ONLY)
  return()
endif()

find_package(CAF 0.17.6...<0.18 REQUIRED COMPONENTS core)
find_package(fmt 9 REQUIRED)
if(CAFNODE_LIBRARY_ONLY)
  return()
endif()

find_package(CAF 0.17.6...<0.18 REQUIRED COMPONENTS core io)
find_package(spdlog REQUIRED)
find_package(c-ares 1.18 REQUIRED) # cmake/Findc-ares.cmake: not every distribution ships a config of its own
find_package(yaml-cpp REQUIRED)
find_package(simdjson REQUIRED)
find_package(SQLite3 3.37 REQUIRED)
find_library(JEMALLOC_LIBRARY jemalloc REQUIRED)
find_package(prometheus-cpp REQUIRED CONFIG)
if(CAFNODE_TESTS)
  find_package(doctest REQUIRED)
endif()
