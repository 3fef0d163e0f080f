# The levels at which sources are compiled. Hot code keeps the level of the build type. Cold code of the release build
# gets -Og, which compiles as quickly as -O0 and runs four times as fast.
set(cafnode_options_cold -Og)
set(cafnode_options_test -O0 -fno-stack-protector -DDOCTEST_CONFIG_SUPER_FAST_ASSERTS)
if(PROJECT_IS_TOP_LEVEL AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # These passes of -O2 take time to compile, and find little to do in code that branches and calls as ours does.
  set(cafnode_options_hot -fno-schedule-insns2 -fno-gcse -fno-rerun-cse-after-loop -fno-cse-follow-jumps -fno-tree-vrp
    -fno-ipa-icf -fno-devirtualize-speculatively)
  list(APPEND cafnode_options_test -ffold-simple-inlines) # or each std::move of each type is a function
endif()
if(PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL "Release")
  set(cafnode_has_cold_code ON)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS cmake/cold_sources.txt)
  file(STRINGS "${PROJECT_SOURCE_DIR}/cmake/cold_sources.txt" cafnode_cold_patterns REGEX "^[^#]")
endif()

# Moves the sources that cold_sources.txt names from the first list to the second.
function(cafnode_take_cold_sources from into)
  set(cold "")
  foreach(source IN LISTS ${from})
    cmake_path(ABSOLUTE_PATH source NORMALIZE OUTPUT_VARIABLE path)
    cmake_path(RELATIVE_PATH path BASE_DIRECTORY "${PROJECT_SOURCE_DIR}")
    foreach(pattern IN LISTS cafnode_cold_patterns)
      if(path MATCHES "^${pattern}")
        list(APPEND cold "${source}")
        break()
      endif()
    endforeach()
  endforeach()
  list(REMOVE_ITEM ${from} ${cold})
  set(${from} ${${from}} PARENT_SCOPE)
  set(${into} ${cold} PARENT_SCOPE)
endfunction()

# Of the copies of an inline function, the linker keeps the first. So the hot objects of these libraries come before
# the program's cold code, whose copies of std::string would otherwise serve the path of an order.
function(cafnode_link_first program)
  if(NOT cafnode_has_cold_code OR NOT TARGET ${program})
    return()
  endif()
  get_target_property(has_points ${program} CAFNODE_POINTS)
  foreach(name IN LISTS ARGN)
    if(NOT TARGET cafnode_${name}_rest)
      target_link_options(${program} PRIVATE $<TARGET_OBJECTS:cafnode_${name}>)
      continue()
    endif()
    target_link_options(${program} PRIVATE $<TARGET_OBJECTS:cafnode_${name}_rest>)
    if(NOT has_points)
      target_link_options(${program} PRIVATE $<TARGET_OBJECTS:cafnode_${name}_plain>)
    endif()
  endforeach()
endfunction()
