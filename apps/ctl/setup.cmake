# `cluster init` and `doctor`. The doctor shares the node's plan of open files, but not its actor runtime.
set(installer "${CMAKE_CURRENT_SOURCE_DIR}/setup/install_host.sh")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${installer}")
file(READ "${installer}" installer_text)
configure_file(setup/install_host.cpp.in install_host.cpp @ONLY)

cafnode_module(setup
  HEADERS setup/cluster_folder.hpp setup/cluster_layout.hpp setup/commands.hpp setup/doctor.hpp setup/examined_host.hpp
          setup/findings.hpp setup/host_list.hpp setup/node_probe.hpp setup/proxy_sample.hpp setup/prometheus_files.hpp
          setup/exchange_key.hpp setup/hidden_input.hpp setup/host_archive.hpp setup/trial_settings.hpp
  SOURCES setup/cluster_commands.cpp setup/cluster_folder.cpp setup/cluster_layout.cpp setup/credential_checks.cpp
          setup/doctor.cpp setup/doctor_command.cpp setup/findings.cpp setup/host_list.cpp setup/machine_checks.cpp
          setup/network_checks.cpp setup/node_probe.cpp setup/proxy_sample.cpp setup/etcd_check.cpp
          setup/examined_host.cpp setup/prometheus_files.cpp setup/exchange_key.cpp setup/hidden_input.cpp
          setup/host_archive.cpp setup/trial_settings.cpp "${CMAKE_CURRENT_BINARY_DIR}/install_host.cpp"
  DEPS cafnode::ctl
  PRIVATE_DEPS cafnode::api_structs cafnode::egress_core cafnode::etcd_access cafnode::etcd_log cafnode::file_plan
               cafnode::store fmt::fmt)
list(APPEND cafctl_sources setup_line.cpp)
