# What holds for every target: the language, where binaries go, the compiler cache.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "caf-node needs GCC 16, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
    "Name another compiler in CXX, and configure an empty build folder.")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # There are none, and a scanned source cannot be compiled in a batch.
set(THREADS_PREFER_PTHREAD_FLAG ON)

if(NOT PROJECT_IS_TOP_LEVEL)
  return() # the rest is for the project around this one to say
endif()

set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# Archives link nothing: they need not wait for what they depend on, nor have it built.
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

# Sources that are compiled as one are included by their whole paths: no program is to say where it was built.
add_compile_options("-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")

# Debian's hardening of packaged programs, which its compiler does not apply by itself. Fortified calls need an
# optimised build, and hide accesses from the sanitizers. Ubuntu's compiler predefines another level.
if(CMAKE_BUILD_TYPE MATCHES "Rel" AND NOT CAFNODE_SANITIZE)
  add_compile_options(-fstack-protector-strong -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
endif()

include(cmake/resources.cmake)

find_program(CAFNODE_CCACHE ccache)
if(CAFNODE_CCACHE)
  # Without the folder in the hash, the same source compiled in two build folders or two clones is one cache entry.
  # Behind a wrapper script ccache does not know GCC, and then takes each clone's precompiled headers for changed.
  string(TOLOWER "${CMAKE_CXX_COMPILER_ID}" compiler_type)
  string(REPLACE gnu gcc compiler_type "${compiler_type}")
  set(CMAKE_CXX_COMPILER_LAUNCHER
    "${CMAKE_COMMAND};-E;env;CCACHE_NOHASHDIR=1;CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}"
    "CCACHE_COMPILERTYPE=${compiler_type}"
    "CCACHE_IGNOREOPTIONS=-fmacro-prefix-map=* --param=ggc-*"
    "CCACHE_SLOPPINESS=pch_defines,time_macros" # as ccache asks for precompiled headers
    "${CAFNODE_CCACHE}")
  set(CMAKE_C_COMPILER_LAUNCHER "${CMAKE_CXX_COMPILER_LAUNCHER}")
endif()
