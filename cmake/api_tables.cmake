# Writes the C++ of control/api_tables. That happens while configuring, so that the linters find the headers without a
# build. A target whose sources include those headers links cafnode::api_structs.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
file(GLOB_RECURSE cafnode_api_tables CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/control/api_tables/*.py")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${cafnode_api_tables})
set(CAFNODE_GENERATED "${PROJECT_BINARY_DIR}/api_tables")
execute_process(COMMAND ${Python3_EXECUTABLE} -B -m api_tables ${PROJECT_VERSION} "${CAFNODE_GENERATED}"
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/control" COMMAND_ERROR_IS_FATAL ANY)
add_library(cafnode_api_structs INTERFACE)
add_library(cafnode::api_structs ALIAS cafnode_api_structs)
target_include_directories(cafnode_api_structs INTERFACE "${CAFNODE_GENERATED}")
