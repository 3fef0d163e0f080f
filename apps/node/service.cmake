# The node as a service (sd_notify), and `caf-node demo`.
list(APPEND daemon_sources notify_socket.cpp service_loop.cpp)
list(APPEND caf_node_sources demo_command.cpp)

# Relative, so that an installed tree can be moved.
include(GNUInstallDirs)
file(RELATIVE_PATH bin_to_data "${CMAKE_INSTALL_FULL_BINDIR}" "${CMAKE_INSTALL_FULL_DATADIR}/caf-node")
file(RELATIVE_PATH bin_to_libexec "${CMAKE_INSTALL_FULL_BINDIR}" "${CMAKE_INSTALL_FULL_LIBEXECDIR}/caf-node")
set_source_files_properties(demo_command.cpp PROPERTIES
  COMPILE_DEFINITIONS "CAFNODE_BIN_TO_DATA=\"${bin_to_data}\";CAFNODE_BIN_TO_LIBEXEC=\"${bin_to_libexec}\"")

# In the build folder the same path leads to the checkout's scripts and alert rules.
cmake_path(SET build_data NORMALIZE "${CMAKE_BINARY_DIR}/bin/${bin_to_data}")
cmake_path(IS_PREFIX CMAKE_BINARY_DIR "${build_data}" is_in_build)
if(is_in_build)
  file(MAKE_DIRECTORY "${build_data}")
  file(CREATE_LINK "${PROJECT_SOURCE_DIR}/scripts" "${build_data}/demo" SYMBOLIC)
  file(CREATE_LINK "${PROJECT_SOURCE_DIR}/packaging/monitoring" "${build_data}/monitoring" SYMBOLIC)
endif()
