# Several sources of a target compiled as one, where a preset has CMAKE_UNITY_BUILD on: a third of the time.
# Private names that would clash are renamed, or their sources go to different batches (batches.py sorts them).
if(CMAKE_UNITY_BUILD)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS cmake/batches.py)
endif()

# cafnode_unite(TARGET [<precompiled header>...])
function(cafnode_unite target)
  if(NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set(line ${target} "${CMAKE_CURRENT_SOURCE_DIR}" ${ARGN})
  foreach(source IN LISTS sources)
    get_source_file_property(is_apart "${source}" SKIP_UNITY_BUILD_INCLUSION)
    get_source_file_property(macros "${source}" COMPILE_DEFINITIONS)
    if(NOT is_apart AND NOT macros)
      list(APPEND line "${source}")
    endif()
  endforeach()
  set_property(GLOBAL APPEND_STRING PROPERTY CAFNODE_UNITED "${line}\n")
  # GCC takes them all for headers.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()

function(cafnode_wrap target source wrapper)
  get_target_property(folder ${target} SOURCE_DIR)
  cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${folder}" OUTPUT_VARIABLE name)
  get_target_property(sources ${target} SOURCES)
  list(REMOVE_ITEM sources "${source}" "${name}")
  set_target_properties(${target} PROPERTIES SOURCES "${sources};${wrapper}")
endfunction()

function(cafnode_batch target number)
  set_source_files_properties(${ARGN} TARGET_DIRECTORY ${target} PROPERTIES UNITY_GROUP ${number})
endfunction()

# Once, when all targets are known.
function(cafnode_sort_into_batches)
  if(NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  get_property(targets GLOBAL PROPERTY CAFNODE_UNITED)
  file(WRITE "${PROJECT_BINARY_DIR}/batched_targets.txt" "${targets}")
  execute_process(COMMAND ${Python3_EXECUTABLE} -S "${PROJECT_SOURCE_DIR}/cmake/batches.py" "${PROJECT_SOURCE_DIR}"
    "${PROJECT_BINARY_DIR}/batched_targets.txt" "${PROJECT_BINARY_DIR}/wrappers" ${CAFNODE_BATCH_LINES}
    OUTPUT_VARIABLE batches COMMAND_ERROR_IS_FATAL ANY)
  cmake_language(EVAL CODE "${batches}")
endfunction()
