# Several sources of a target compiled as one, where a preset has CMAKE_UNITY_BUILD on: a third of the time.
# Sources whose names would clash are compiled alone (namesakes.py finds them).
function(cafnode_unite target)
  if(NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  execute_process(COMMAND ${Python3_EXECUTABLE} "${PROJECT_SOURCE_DIR}/cmake/namesakes.py" "${CMAKE_CURRENT_SOURCE_DIR}"
    ${sources} OUTPUT_VARIABLE alone COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCHALL "[^\n]+" alone "${alone}")
  # GCC takes them all for headers.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  set_source_files_properties(${alone} TARGET_DIRECTORY ${target} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
