# The install component `node`: all that the Debian package has, beside the programs that install themselves.
add_custom_target(programs)
add_dependencies(programs caf-node cafctl exchange-sim caf-chaos caf-bench sup-trace demo-shim)
# The other components' libraries, for a plain `cmake --install`. The test tree.targets finds any that is missing.
add_dependencies(programs cafnode_base cafnode_client cafnode_heartbeat cafnode_process cafnode_supervision
  cafnode_virtual_time)
# Full RELRO: all symbols are bound at the start, and their table is then read-only.
foreach(program IN ITEMS caf-node cafctl exchange-sim caf-chaos caf-bench sup-trace demo-shim)
  target_link_options(${program} PRIVATE "LINKER:-z,relro,-z,now")
endforeach()

set(data "${CMAKE_INSTALL_DATADIR}/caf-node")
set(manual "${CMAKE_INSTALL_DATAROOTDIR}/doc/caf-node")
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME node)

install(TARGETS caf-chaos caf-bench RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT node)
install(TARGETS demo-shim RUNTIME DESTINATION "${CMAKE_INSTALL_LIBEXECDIR}/caf-node" COMPONENT node)

# scripts/demo_paths.py knows this layout.
install(PROGRAMS scripts/launcher.py scripts/demo_orders.py DESTINATION "${data}/demo")
install(FILES scripts/demo_cluster.py scripts/demo_options.py scripts/demo_paths.py scripts/regions.py
  scripts/local_etcd.py scripts/demo_config.py scripts/demo_parts.py scripts/demo_trial.py
  scripts/demo_trial_waiter.py
  scripts/demo_trial_folder.py scripts/demo_trial_monitor.py scripts/demo_bad_day.py scripts/demo_trial_maker.py
  DESTINATION "${data}/demo")
install(DIRECTORY conf/chaos/ DESTINATION "${data}/chaos" FILES_MATCHING PATTERN "*.yaml")
install(DIRECTORY conf/ DESTINATION "${data}/examples" FILES_MATCHING PATTERN "*.yaml" PATTERN chaos EXCLUDE)
install(DIRECTORY clients/python/cafnode clients/python/examples DESTINATION "${data}/python"
  PATTERN __pycache__ EXCLUDE)
install(FILES clients/python/pyproject.toml clients/python/README.md DESTINATION "${data}/python")

# The driver of `caf-bench breadth`, with the modules that it imports and the header whose calls it must time.
install(FILES bench/time_breadth.py packaging/man_pages.py clients/cpp/client.hpp DESTINATION "${data}/bench")
install(DIRECTORY bench/breadth DESTINATION "${data}/bench" PATTERN __pycache__ EXCLUDE)
install(FILES scripts/soak_run/__init__.py scripts/soak_run/cluster.py scripts/soak_run/plan.py
  scripts/soak_run/record.py DESTINATION "${data}/bench/soak_run")

install(FILES gateway/native/openrpc.json DESTINATION "${data}/schema")
install(FILES packaging/monitoring/alerts.yml packaging/monitoring/dashboard.json packaging/monitoring/prometheus.yml
  DESTINATION "${data}/monitoring")
install(FILES packaging/sysusers.conf DESTINATION lib/sysusers.d RENAME caf-node.conf)
install(FILES README.md CHANGELOG.md CONTRIBUTING.md DESTINATION "${manual}")
install(DIRECTORY docs DESTINATION "${manual}" PATTERN __pycache__ EXCLUDE PATTERN build EXCLUDE)
# What the manual links to. install_generated.cmake.in adds links to the files that are installed elsewhere.
install(FILES Dockerfile DESTINATION "${manual}")
install(FILES actors/venues/deribit/README.md DESTINATION "${manual}/actors/venues/deribit")
install(FILES deploy/kubernetes.yaml DESTINATION "${manual}/deploy")
install(FILES include/cafnode/heartbeat.h DESTINATION "${manual}/include/cafnode")

foreach(file IN ITEMS install_generated.cmake debian/cpack.cmake debian/debian_files.cmake)
  cmake_path(GET file FILENAME name)
  configure_file("packaging/${file}.in" "${PROJECT_BINARY_DIR}/packaging/${name}" @ONLY)
endforeach()
install(CODE "set(cafnode_programs \"$<TARGET_FILE_DIR:caf-node>\")")
install(SCRIPT "${PROJECT_BINARY_DIR}/packaging/install_generated.cmake")
