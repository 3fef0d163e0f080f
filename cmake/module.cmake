# One call a folder.
#
#   cafnode_module(base HEADERS a.hpp SOURCES a.cpp DEPS fmt::fmt)      target cafnode::base
#   cafnode_program(caf-node SOURCES main.cpp DEPS cafnode::host)  binary build/<preset>/bin/caf-node
#   cafnode_test(base_tests SOURCES a_test.cpp DEPS cafnode::base LABELS unit)
#
# INSTALL <component> makes a module a part of that component of the installed package (cmake/package.cmake), and
# installs a program with that component. What an installed module depends on is installed in the same component, or
# found by cafnode-config.cmake.
#
# PRECOMPILED caf|net|node (std where it is not said): the headers that most of its sources read
# (cmake/precompiled.cmake).
#
# COLD: no order, tick, heartbeat or commit spends its time there (cmake/optimization.cmake).
#
# APART of a module: those of its sources that are in no batch (cmake/unity.cmake).
#
# POINTS of a module: its sources that have named points or mutants (runtime/base/points.hpp). They are compiled twice,
# and only a program or a test with POINTS links the copy that has them.
#
# EXTENDED of a test: patterns of its long cases, without commas. They are the test NAME_extended of the full run.
#
# Of an installed module's HEADERS, only those in cmake/installed_headers.txt are installed. Sources are listed, never
# globbed.
#
# Most modules are parts of larger libraries, and cmake/libraries.cmake says how those are compiled. Likewise most
# tests are parts of larger programs (tests/programs.cmake), which then have their PRECOMPILED and POINTS.

add_library(cafnode_version INTERFACE)
target_compile_definitions(cafnode_version INTERFACE CAFNODE_VERSION="${PROJECT_VERSION}")

function(cafnode_library name)
  cmake_parse_arguments(arg "" "" "MODULES" ${ARGN})
  set(cafnode_options_of_${name} ${arg_UNPARSED_ARGUMENTS} PARENT_SCOPE)
  set(cafnode_modules_of_${name} ${arg_MODULES} PARENT_SCOPE)
  set(cafnode_libraries ${cafnode_libraries} ${name} PARENT_SCOPE)
  set(cafnode_joined_modules ${cafnode_joined_modules} ${arg_MODULES} PARENT_SCOPE)
endfunction()

function(cafnode_module name)
  list(TRANSFORM ARGN PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/" REGEX "^[^/].*\\.[ch]pp$" OUTPUT_VARIABLE arguments)
  if(name IN_LIST cafnode_joined_modules)
    set_property(GLOBAL PROPERTY CAFNODE_ARGUMENTS_OF_${name} ${arguments})
  else()
    cafnode_add_library(${name} ${ARGN} MODULES ${name})
  endif()
endfunction()

# Once, when all modules are known. A library gets the arguments of all its modules.
function(cafnode_add_joined_libraries)
  foreach(library IN LISTS cafnode_libraries)
    set(arguments ${cafnode_options_of_${library}})
    foreach(module IN LISTS cafnode_modules_of_${library})
      get_property(module_arguments GLOBAL PROPERTY CAFNODE_ARGUMENTS_OF_${module})
      list(APPEND arguments ${module_arguments} MODULES ${module})
    endforeach()
    list(TRANSFORM cafnode_modules_of_${library} PREPEND cafnode:: OUTPUT_VARIABLE own_modules)
    list(REMOVE_ITEM arguments ${own_modules})
    cafnode_add_library(${library} ${arguments})
  endforeach()
endfunction()

# As add_library. It has the precompiled headers and the dependencies of the calling cafnode_add_library.
function(cafnode_add_part part level)
  add_library(${part} ${ARGN})
  cafnode_compile(${part} ${level} "${arg_PRECOMPILED}")
  target_compile_features(${part} PUBLIC cxx_std_23)
  target_link_libraries(${part} PUBLIC ${arg_DEPS} PRIVATE ${arg_PRIVATE_DEPS})
endfunction()

function(cafnode_add_library name)
  cmake_parse_arguments(arg "COLD" "INSTALL;PRECOMPILED"
    "MODULES;HEADERS;SOURCES;POINTS;APART;DEPS;PRIVATE_DEPS" ${ARGN})
  set(target cafnode_${name})
  set(level hot)
  if(arg_COLD)
    set(level cold)
  endif()
  list(REMOVE_DUPLICATES arg_DEPS)
  list(REMOVE_DUPLICATES arg_PRIVATE_DEPS)
  set_property(SOURCE ${arg_APART} PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
  set(shared_objects "")
  if(NOT arg_COLD)
    cafnode_take_cold_sources(arg_SOURCES cold_sources)
  endif()
  if(cold_sources)
    cafnode_add_part(${target}_cold cold OBJECT ${cold_sources})
    set(shared_objects $<TARGET_OBJECTS:${target}_cold>)
  endif()
  if(arg_POINTS)
    cafnode_add_part(${target}_rest ${level} OBJECT ${arg_SOURCES})
    list(PREPEND shared_objects $<TARGET_OBJECTS:${target}_rest>)
    cafnode_add_part(${target}_plain ${level} STATIC ${shared_objects} ${arg_POINTS})
    cafnode_add_part(${target}_points cold STATIC EXCLUDE_FROM_ALL ${shared_objects} ${arg_POINTS})
    target_compile_definitions(${target}_points PRIVATE CAFNODE_POINTS)
    # The property is that of the program that is linked, so no program has both.
    add_library(${target} INTERFACE)
    target_link_libraries(${target} INTERFACE
      $<IF:$<BOOL:$<TARGET_PROPERTY:CAFNODE_POINTS>>,${target}_points,${target}_plain>)
    set(scope INTERFACE)
  else()
    cafnode_add_part(${target} ${level} STATIC ${arg_SOURCES} ${shared_objects})
    set(scope PUBLIC)
  endif()
  foreach(module IN LISTS arg_MODULES)
    add_library(cafnode::${module} ALIAS ${target})
  endforeach()
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  if(arg_INSTALL)
    cafnode_keep_installed_headers(arg_HEADERS)
  endif()
  target_sources(${target} ${scope} FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}" FILES ${arg_HEADERS})
  if(arg_INSTALL)
    cafnode_install_module(${target} ${arg_INSTALL})
  endif()
endfunction()

function(cafnode_program name)
  cmake_parse_arguments(arg "COLD;POINTS" "INSTALL;PRECOMPILED" "SOURCES;DEPS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  set_target_properties(${name} PROPERTIES CAFNODE_POINTS ${arg_POINTS})
  set(level hot)
  if(arg_COLD)
    set(level cold)
  endif()
  cafnode_compile(${name} ${level} "${arg_PRECOMPILED}")
  target_link_libraries(${name} PRIVATE cafnode_version ${arg_DEPS})
  if(arg_INSTALL AND CAFNODE_INSTALL)
    install(TARGETS ${name} RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT ${arg_INSTALL})
  endif()
endfunction()

# For a program that runs for weeks. A sanitizer brings its own allocator.
function(cafnode_use_jemalloc program)
  if(NOT CAFNODE_SANITIZE)
    target_sources(${program} PRIVATE "${PROJECT_SOURCE_DIR}/runtime/base/allocator.cpp")
    target_link_libraries(${program} PRIVATE "${JEMALLOC_LIBRARY}")
  endif()
endfunction()

function(cafnode_test_program program)
  cmake_parse_arguments(arg "POINTS" "PRECOMPILED" "TESTS" ${ARGN})
  add_executable(${program})
  cafnode_compile(${program} test "${arg_PRECOMPILED}")
  target_link_libraries(${program} PRIVATE cafnode_test_main)
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests"
    CAFNODE_POINTS ${arg_POINTS})
  foreach(test IN LISTS arg_TESTS)
    set(cafnode_program_of_${test} ${program} PARENT_SCOPE)
  endforeach()
endfunction()

# Sets NAME_command in the caller's scope: the program, and the option that selects the cases of these sources.
function(cafnode_test name)
  cmake_parse_arguments(arg "" "TIMEOUT" "SOURCES;DEPS;LABELS;EXTENDED" ${ARGN})
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 120)
  endif()
  if(CAFNODE_SANITIZE)
    math(EXPR arg_TIMEOUT "4 * ${arg_TIMEOUT}")
  endif()
  if(NOT cafnode_program_of_${name})
    cafnode_test_program(${name} ${arg_UNPARSED_ARGUMENTS} TESTS ${name})
  elseif(arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "${name} shares a program: write ${arg_UNPARSED_ARGUMENTS} in tests/programs.cmake")
  endif()
  set(program ${cafnode_program_of_${name}})
  target_link_libraries(${program} PRIVATE ${arg_DEPS})
  set(patterns "")
  foreach(source IN LISTS arg_SOURCES)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    target_sources(${program} PRIVATE "${source}")
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${PROJECT_SOURCE_DIR}")
    list(APPEND patterns "*${source}")
  endforeach()
  list(JOIN patterns "," patterns)
  set(command $<TARGET_FILE:${program}> "--source-file=${patterns}" --no-intro=true --order-by=rand)
  set(${name}_command ${command} PARENT_SCOPE)
  if(arg_EXTENDED)
    list(JOIN arg_EXTENDED "," cases)
    add_test(NAME ${name}_extended COMMAND ${command} "--test-case=${cases}")
    math(EXPR longer "5 * ${arg_TIMEOUT}") # they compute for half a minute, and may get a tenth of a core
    set_tests_properties(${name}_extended PROPERTIES TIMEOUT ${longer} FAIL_REGULAR_EXPRESSION "test cases: +0 ")
    cafnode_extended(${name}_extended)
    list(APPEND command "--test-case-exclude=${cases}")
  endif()
  add_test(NAME ${name} COMMAND ${command})
  set_tests_properties(${name} PROPERTIES LABELS "${arg_LABELS}" TIMEOUT ${arg_TIMEOUT}
    FAIL_REGULAR_EXPRESSION "test cases: +0 ")
endfunction()

# Leaves these tests to the full run, which runs them with sanitizers, too.
function(cafnode_extended)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS full extended)
endfunction()

# A script of tests/e2e that ends with `check`. Its EXTENDED parts are the test NAME_extended of the full run.
function(cafnode_script_test name python)
  cmake_parse_arguments(arg "" "" "EXTENDED" ${ARGN})
  set(command ${python} "${PROJECT_SOURCE_DIR}/tests/e2e/${name}.py" --bin $<TARGET_FILE_DIR:caf-node>)
  if(arg_EXTENDED)
    add_test(NAME ${name}_extended COMMAND ${command} --only ${arg_EXTENDED})
    set_tests_properties(${name}_extended PROPERTIES LABELS e2e TIMEOUT 300)
    cafnode_extended(${name}_extended)
    list(APPEND command --skip ${arg_EXTENDED})
  endif()
  add_test(NAME ${name} COMMAND ${command})
  set_tests_properties(${name} PROPERTIES LABELS e2e TIMEOUT 300)
endfunction()

function(cafnode_fuzz name)
  cmake_parse_arguments(arg "" "SEEDS" "SOURCES;DEPS" ${ARGN})
  if(NOT CAFNODE_FUZZ)
    return()
  endif()
  add_executable(${name} ${arg_SOURCES})
  target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
  target_link_options(${name} PRIVATE -fsanitize=fuzzer)
  target_link_libraries(${name} PRIVATE cafnode_warnings ${arg_DEPS})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
endfunction()
