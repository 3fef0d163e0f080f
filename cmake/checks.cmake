# The checks of the tree itself, as ctest entries beside the tests.
if(NOT CAFNODE_TESTS)
  return()
endif()
enable_testing()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
# The tests of the gateway need modules that Debian installs for its own Python, which may not be the first on the path.
set(CAFNODE_CLIENT_PYTHON "${Python3_EXECUTABLE}")
execute_process(COMMAND ${Python3_EXECUTABLE} -c "import jsonschema, websockets" RESULT_VARIABLE lacks ERROR_QUIET)
if(lacks AND EXISTS /usr/bin/python3)
  set(CAFNODE_CLIENT_PYTHON /usr/bin/python3)
endif()

function(cafnode_check name)
  add_test(NAME ${name} COMMAND ${ARGN} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS "tree" TIMEOUT 600)
endfunction()

cafnode_check(tree.floors ${Python3_EXECUTABLE} scripts/checks/floors.py)
cafnode_check(tree.sizes ${Python3_EXECUTABLE} scripts/checks/sizes.py)
cafnode_check(tree.classes ${Python3_EXECUTABLE} scripts/checks/classes.py)
cafnode_check(tree.classes_can_fail ${Python3_EXECUTABLE} scripts/checks/classes_test.py)
cafnode_check(tree.text ${Python3_EXECUTABLE} scripts/checks/text.py)
cafnode_check(tree.metrics ${Python3_EXECUTABLE} scripts/checks/metrics.py)
cafnode_check(tree.points ${Python3_EXECUTABLE} scripts/checks/points.py)
cafnode_check(tree.pages ${Python3_EXECUTABLE} scripts/checks/pages.py)
cafnode_check(tree.checks_can_fail ${Python3_EXECUTABLE} scripts/checks/checks_test.py)
cafnode_check(tree.batches ${Python3_EXECUTABLE} cmake/batches_test.py)
if(NOT CAFNODE_SANITIZE) # that build lacks some tests
  cafnode_check(tree.parts "${PROJECT_SOURCE_DIR}/scripts/checks/parts.sh" "${PROJECT_BINARY_DIR}")
endif()
find_program(CAFNODE_CLANG_FORMAT NAMES clang-format-14 clang-format)
if(CAFNODE_CLANG_FORMAT)
  cafnode_check(tree.format ${Python3_EXECUTABLE} scripts/checks/format.py ${CAFNODE_CLANG_FORMAT})
endif()

# Minutes on every core: it runs alone, and in the full run only (label full).
cafnode_check(tree.headers ${Python3_EXECUTABLE} scripts/checks/headers.py ${CMAKE_CXX_COMPILER})
set_tests_properties(tree.headers PROPERTIES TIMEOUT 2400 RUN_SERIAL ON LABELS "tree;full")
