# The target core_tests: what a plain scripts/test.sh builds, for the tests labelled unit or core.
# The test tree.targets fails if it lacks a program of those tests, or has a test program that they do not run.
add_custom_target(core_tests)
add_dependencies(core_tests caf-node cafctl exchange-sim caf-chaos demo-shim)

function(cafnode_add_unit_tests folder)
  get_directory_property(programs DIRECTORY "${folder}" BUILDSYSTEM_TARGETS)
  list(FILTER programs INCLUDE REGEX "_tests$")
  list(REMOVE_ITEM programs core_tests bench_tests client_lifetime_tests e2e_tests)
  if(programs)
    add_dependencies(core_tests ${programs})
  endif()
  get_directory_property(children DIRECTORY "${folder}" SUBDIRECTORIES)
  foreach(child IN LISTS children)
    cafnode_add_unit_tests("${child}")
  endforeach()
endfunction()
cafnode_add_unit_tests("${CMAKE_CURRENT_SOURCE_DIR}")
