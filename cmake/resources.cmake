# How many compilers run at once, and on how many lines, by the memory and the cores that this process may use.
find_package(Python3 COMPONENTS Interpreter)
if(NOT Python3_FOUND) # the library and the client build without it
  return()
endif()
execute_process(COMMAND ${Python3_EXECUTABLE} -S "${CMAKE_CURRENT_LIST_DIR}/resources.py"
  OUTPUT_VARIABLE plan OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
list(POP_FRONT plan jobs lines)
if(NOT CAFNODE_JOBS)
  set(CAFNODE_JOBS ${jobs})
endif()
if(NOT CAFNODE_BATCH_LINES)
  set(CAFNODE_BATCH_LINES ${lines})
endif()
message(STATUS "Compiling with ${CAFNODE_JOBS} jobs, in batches of up to ${CAFNODE_BATCH_LINES} lines")

set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${CAFNODE_JOBS})
set(CMAKE_JOB_POOL_COMPILE compilers)
set(CMAKE_JOB_POOL_LINK compilers)
add_compile_options("$<$<CXX_COMPILER_ID:GNU>:${plan}>")
