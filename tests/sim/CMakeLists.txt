foreach(folder IN ITEMS engine host market wire deribit dialects virtual)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
add_subdirectory("${PROJECT_SOURCE_DIR}/tests/clients" "${CMAKE_CURRENT_BINARY_DIR}/clients")

cafnode_test(sim_tests
  SOURCES address_test.cpp edge_test.cpp fault_test.cpp front_test.cpp memory_bench.cpp server_test.cpp socket_bench.cpp
  DEPS cafnode::sim_server cafnode::sim_virtual LABELS unit)
