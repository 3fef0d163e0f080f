# Libraries are included as system headers and stay quiet.
add_library(cafnode_warnings INTERFACE)
if(NOT CMAKE_UNITY_BUILD) # there a source has the names of others above its own
  set(shadow -Wshadow)
endif()
target_compile_options(cafnode_warnings INTERFACE
  -Wall -Wextra -Wpedantic ${shadow} -Wconversion -Wnon-virtual-dtor -Woverloaded-virtual)
if(CAFNODE_WERROR)
  target_compile_options(cafnode_warnings INTERFACE -Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # These guess from inlined code, so they come and go with the batches. GCC 16 takes the temporary of a conditional
  # expression for dangling, for example. The sanitizers find the real faults of these kinds.
  target_compile_options(cafnode_warnings INTERFACE -Wno-restrict -Wno-stringop-overflow -Wno-stringop-overread
    -Wno-array-bounds -Wno-maybe-uninitialized -Wno-dangling-pointer -Wno-free-nonheap-object)
endif()
