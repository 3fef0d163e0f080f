foreach(part IN ITEMS backup service)
  include(${part}.cmake OPTIONAL)
endforeach()

# Without actors, since `cafctl doctor` needs it too.
cafnode_module(file_plan COLD HEADERS file_plan.hpp SOURCES file_plan.cpp PRIVATE_DEPS fmt::fmt)

# What a node is made of, for the daemon, the benchmarks and the end-to-end tests.
cafnode_module(node
  HEADERS actions.hpp control.hpp ending_bell.hpp listeners.hpp node_faults.hpp rehearsal.hpp watchdog.hpp
  SOURCES actions.cpp control.cpp health_port.cpp listeners.cpp node_faults.cpp pool_actions.cpp
          rehearsal.cpp watchdog.cpp
  DEPS cafnode::base cafnode::conf cafnode::control cafnode::faults cafnode::host cafnode::session cafnode::supervision
       cafnode::file_plan cafnode::trading
  PRIVATE_DEPS cafnode::tcp_links cafnode::venues cafnode::net cafnode::observe cafnode::store fmt::fmt)

# All of the daemon but its command line.
cafnode_module(daemon
  HEADERS app.hpp options.hpp
  SOURCES app.cpp cluster_news.cpp cluster_part.cpp cluster_settings.cpp config_desk.cpp end_limit.cpp machine_watch.cpp
          master_part.cpp options.cpp order_archive.cpp own_machine.cpp remembered_nodes.cpp sight.cpp
          alert_sink.cpp gateway_part.cpp rollout_part.cpp egress_events.cpp
          etcd_part.cpp history_part.cpp market_notes.cpp supervisor_check.cpp counter_folder.cpp stored_alarms.cpp
          ${daemon_sources} housekeeping.cpp level_file.cpp
  DEPS cafnode::node cafnode::assembly cafnode::cluster cafnode::control cafnode::conf cafnode::observe cafnode::host
       cafnode::net
       cafnode::orders cafnode::session cafnode::pool cafnode::page cafnode::gateway
       cafnode::rollout cafnode::etcd_access fmt::fmt ${daemon_deps}
  PRIVATE_DEPS cafnode::api_structs cafnode::migrate cafnode::old_history cafnode_version)

cafnode_program(caf-node COLD INSTALL node SOURCES main.cpp ${caf_node_sources} DEPS cafnode::daemon)
cafnode_use_jemalloc(caf-node)
if(CAFNODE_PROFILE) # the package takes only this program from that build
  install(TARGETS caf-node RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT profiled_node EXCLUDE_FROM_ALL)
endif()
